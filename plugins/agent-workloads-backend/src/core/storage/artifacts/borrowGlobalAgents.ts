import http from 'node:http';
import https from 'node:https';

/**
 * Node's global agents, for the AWS SDK, which otherwise creates its own. They hold Backstage's proxy and its
 * exceptions, whether `NODE_USE_ENV_PROXY` or the package `global-agent` has set them up.
 */
export function borrowGlobalAgents(): {
  httpAgent: http.Agent;
  httpsAgent: https.Agent;
} {
  return {
    httpAgent: borrow(http.globalAgent),
    httpsAgent: borrow(https.globalAgent),
  };
}

/**
 * The SDK destroys its agents, which would end the requests of other plugins. It also ignores an agent without that
 * method, such as that of `global-agent`.
 */
function borrow<Agent extends http.Agent>(agent: Agent): Agent {
  return new Proxy(agent, {
    get: (target, key) =>
      key === 'destroy' ? () => {} : Reflect.get(target, key),
  });
}
