'use strict';

/**
 * Whether to use what only Linux has. With AGENT_WORKLOADS_PORTABLE=1, Linux takes the way of other systems, so that tests
 * can try it.
 */
const usesLinux = () =>
  process.platform === 'linux' && !process.env.AGENT_WORKLOADS_PORTABLE;

module.exports = { usesLinux };
