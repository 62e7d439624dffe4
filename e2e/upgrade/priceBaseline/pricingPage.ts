/** A flat price, a price per user, a yearly commitment and a yearly price. Recordings depend on these texts. */
export const renderPricingPage = (teamPrice: number): string => `<!doctype html>
<html lang="en">
  <head><title>Pricing of Notebox</title></head>
  <body>
    <main>
      <h1>Pricing</h1>
      <section><h2>Starter</h2><p>€9 per month</p><p>Notes and sketches for one person, on every device.</p></section>
      <section><h2>Team</h2><p>€${teamPrice} per user / month</p><p>Shared notebooks with comments and a full history.</p></section>
      <section><h2>Business</h2><p>€79 per month, billed annually</p><p>Single sign-on, audit logs and support by phone.</p></section>
      <section><h2>Archive</h2><p>€120 per year</p><p>Keeps the notebooks of finished projects readable.</p></section>
    </main>
  </body>
</html>`;
