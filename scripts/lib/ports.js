'use strict';
const net = require('node:net');

function isFree(port, host = '127.0.0.1') {
  return new Promise((resolve, reject) => {
    const probe = net.createServer();
    probe.once('error', error =>
      error.code === 'EADDRINUSE' ? resolve(false) : reject(error),
    );
    probe.listen({ port, host }, () => probe.close(() => resolve(true)));
  });
}

/** Throws before the start if ports are in use, and names all of them. */
async function assertPortsFree({ ports, portalPort }) {
  const wanted = [
    ...Object.entries(ports).map(([what, port]) => [
      what,
      port,
      'AGENT_WORKLOADS_PORT_BASE',
    ]),
    ['the portal', portalPort, 'AGENT_WORKLOADS_PORTAL_PORT'],
  ];
  const busy = [];
  for (const [what, port, variable] of wanted) {
    // Browsers look for localhost at ::1 first. A machine without IPv6 has nothing there.
    const isHidden =
      port === portalPort && !(await isFree(port, '::1').catch(() => true));
    if (isHidden || !(await isFree(port))) {
      busy.push(`  port ${port} for ${what} (move it with ${variable})`);
    }
  }
  if (busy.length === 0) return;
  throw new Error(
    `In use by another program:\n${busy.join(
      '\n',
    )}\nStop what holds them (\`lsof -i :PORT\` shows it), or set the variable to another port, e.g. 24000.`,
  );
}

module.exports = { assertPortsFree, isFree };
