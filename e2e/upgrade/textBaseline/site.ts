const renderPage = (title: string, content: string): string => `<!doctype html>
<html lang="en-US">
  <head><title>${title}</title></head>
  <body>
    <nav><a href="/routely/">Home</a> <a href="/routely/plans">Plans</a> <a href="/routely/support">Support</a></nav>
    <main><h1>${title}</h1>${content}</main>
    <footer>© 2026 Routely</footer>
  </body>
</html>`;

const HOME = `
  <p>Routely plans the routes of small delivery fleets. Dispatchers see every van on one map, and drivers get their stops on the phone.</p>
  <h2>News</h2>
  <ul><li>Customers can sign on the screen.</li><li>Maps work without a connection.</li></ul>
  <p>Updated <time datetime="2026-12-01">3 weeks ago</time></p>
  <iframe title="Status" srcdoc="<p>All systems are working.</p>"></iframe>
  <div style="position:fixed;bottom:0;left:0;right:0">Routely is now available in Canada.</div>`;

const PLANS = `
  <p>Every plan includes the app for drivers, and a message to the customer before the van arrives.</p>
  <div style="display:flex;gap:24px">
    <div style="flex:1"><h3>Free forever</h3><p>No card needed</p><p><a href="#">Start for free</a></p><ul><li>Two vans on the map</li><li>Help from the forum</li></ul></div>
    <div style="flex:1"><h3>Pro</h3><p>USD 29 per month</p><p><a href="#">Buy Pro</a></p><ul><li>Twenty vans on the map</li><li>Proof of delivery</li></ul></div>
    <div style="flex:1"><h3>Fleet</h3><p>USD 99 per month</p><p><a href="#">Buy Fleet</a></p><ul><li>Any number of vans</li><li>Single sign-on</li></ul></div>
  </div>`;

const renderSupport = (days: string): string => `
  <p>Our team helps dispatchers to import their addresses, to set up their vans and to invite their drivers. Most questions are answered within an hour.</p>
  <h2>Hours</h2>
  <p>We answer on ${days}.</p>
  <h2>Channels</h2>
  <table>
    <tr><th>Channel</th><th>Pro</th><th>Fleet</th></tr>
    <tr><td>Email</td><td>✓</td><td>✓</td></tr>
    <tr><td>Phone</td><td>✗</td><td>✓</td></tr>
  </table>`;

/**
 * The pages by path. Recordings depend on these texts. They have what a later version may read differently, without any
 * change of the site: cards that 0.4.0 stores as a table, a real table, a menu, a frame, a fixed bar and a relative time.
 */
export const renderSite = (supportDays: string): Record<string, string> => ({
  '/routely/': renderPage('Routely', HOME),
  '/routely/plans': renderPage('Plans', PLANS),
  '/routely/support': renderPage('Support', renderSupport(supportDays)),
});
