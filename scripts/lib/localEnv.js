'use strict';

const LOOPBACK = ['127.0.0.1', 'localhost', '::1'];

/**
 * The variables of a shell, for programs that talk to the embedded services. Those for a company's PostgreSQL and proxy
 * would keep the programs from reaching each other.
 */
function localEnv(env) {
  const own = Object.entries(env).filter(([name]) => !/^PG[A-Z]/.test(name));
  const given = [env.no_proxy, env.NO_PROXY].flatMap(
    hosts => hosts?.split(/[\s,]+/) ?? [],
  );
  const direct = given.includes('*')
    ? '*'
    : [...new Set([...given, ...LOOPBACK])].filter(Boolean).join(',');
  return { ...Object.fromEntries(own), NO_PROXY: direct, no_proxy: direct };
}

module.exports = { localEnv };
