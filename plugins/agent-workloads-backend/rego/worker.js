/**
 * The thread that evaluates Rego policies with OPA. A policy is a program, and only a thread can be stopped if it does
 * not end. From the machine, a policy gets only the time and random numbers.
 */
const { parentPort, workerData } = require('node:worker_threads');

/** A real answer has a verdict for each of at most 1,000 actions. */
const MAX_ANSWER = 1024 * 1024;
/** What WASI calls "bad file descriptor". It answers every call for a file or a socket. */
const NO_SUCH_FILE = 8;

/** @type {WebAssembly.Module} */
const opa = workerData;

/** Starts OPA. The instance keeps the policies that it has compiled. */
function instantiate() {
  const engine = { log: '' };
  const view = () => new DataView(engine.memory.buffer);
  const writeZeros = (...addresses) => {
    addresses.forEach(at => view().setUint32(at, 0, true));
    return 0;
  };
  const calls = {
    args_get: () => 0,
    args_sizes_get: writeZeros,
    environ_get: () => 0,
    environ_sizes_get: writeZeros,
    sched_yield: () => 0,
    poll_oneoff: (_in, _out, _count, events) => writeZeros(events),
    random_get(at, length) {
      crypto.getRandomValues(new Uint8Array(engine.memory.buffer, at, length));
      return 0;
    },
    clock_time_get(clock, _precision, at) {
      const now =
        clock === 0 ? BigInt(Date.now()) * 1_000_000n : process.hrtime.bigint();
      view().setBigUint64(at, now, true);
      return 0;
    },
    // Go writes only when it crashes, one piece at a time. The first line says why.
    fd_write(_file, pieces, _count, written) {
      const [at, length] = new Uint32Array(engine.memory.buffer, pieces, 2);
      if (engine.log.length < 500)
        engine.log += Buffer.from(engine.memory.buffer, at, length).toString();
      view().setUint32(written, length, true);
      return 0;
    },
    proc_exit(code) {
      throw new Error(`exit code ${code}`);
    },
  };
  const imports = WebAssembly.Module.imports(opa).map(({ name }) => [
    name,
    calls[name] ?? (() => NO_SUCH_FILE),
  ]);
  const { exports } = new WebAssembly.Instance(opa, {
    wasi_snapshot_preview1: Object.fromEntries(imports),
  });
  Object.assign(engine, exports)._initialize();
  return engine;
}

let engine = instantiate();

function ask(/** @type {string} */ request) {
  const bytes = Buffer.from(request);
  const at = engine.reserve(bytes.length);
  new Uint8Array(engine.memory.buffer, at, bytes.length).set(bytes);
  const reply = engine.answer();
  const length = new DataView(engine.memory.buffer).getUint32(reply, true);
  if (length > MAX_ANSWER) {
    const message = `its answer has more than ${MAX_ANSWER} bytes`;
    return { errors: [{ message }] };
  }
  const text = Buffer.from(engine.memory.buffer, reply + 4, length).toString();
  return JSON.parse(text);
}

/** Each of the three is one line of JSON. */
parentPort.on('message', ({ program, call, input }) => {
  try {
    const compiled = ask(`${program}\n{}\n`);
    if (compiled.errors) {
      parentPort.postMessage({ ...compiled, isInvalid: true });
      return;
    }
    parentPort.postMessage({ isEvaluating: true });
    parentPort.postMessage(ask(`${program}\n${call}\n${input}`));
  } catch (error) {
    const cause = engine.log.split('\n')[0] || error.message;
    const message = engine.log.includes('out of memory')
      ? 'it needs more than 256 MiB of memory'
      : `OPA crashed: ${cause.slice(0, 200)}`;
    parentPort.postMessage({ errors: [{ message }] });
    // Go can't continue after a crash.
    engine = instantiate();
  }
});
