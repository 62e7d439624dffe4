import type * as ClientNode from '@kubernetes/client-node';

/** Where Node's `fetch` finds its dispatcher, which holds the host's proxy settings. */
const FETCH_DISPATCHER = Symbol.for('undici.globalDispatcher.1');

/**
 * client-node loads undici 8, which overwrites that dispatcher unless it finds one under its own, newer key. Every
 * plugin in the process would then bypass the proxy. client-node itself reads only the newer key.
 */
function loadClientNode(): typeof ClientNode {
  // Node.js sets its default dispatcher only when a class of `fetch` is first used. After that, there is one to restore.
  void new Headers();
  const dispatcher: unknown = Reflect.get(globalThis, FETCH_DISPATCHER);
  // An `import` would be hoisted above the previous line.
  const loaded: typeof ClientNode = require('@kubernetes/client-node');
  Reflect.set(globalThis, FETCH_DISPATCHER, dispatcher);
  return loaded;
}

/** The exports of `@kubernetes/client-node`. Other modules may import only types from that package. */
export const clientNode: typeof ClientNode = loadClientNode();
