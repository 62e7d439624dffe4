/** Node.js has this, but only the DOM's types declare it. Those also declare what Node.js 22 lacks. */
declare namespace WebAssembly {
  function compile(bytes: Uint8Array): Promise<object>;
}
