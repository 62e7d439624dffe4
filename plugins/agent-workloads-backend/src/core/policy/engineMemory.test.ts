import { on } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { brotliDecompressSync } from 'node:zlib';

const REGO = join(__dirname, '../../../rego');

/** At first, its clock often jumps by two seconds, as on a machine that stalls. */
const STALLING_WORKER = `
let now = 1n, readings = 0;
process.hrtime.bigint = () => (now += ++readings < 3000 && readings % 7 === 0 ? 2_000_000_000n : 1_000_000n);
require(${JSON.stringify(join(REGO, 'worker.js'))});`;

/** Leaves 4 MB of garbage. */
const POLICY = `package p
big := startswith(concat("", [input | some _ in numbers.range(1, 400)]), "a")`;

it('goes on collecting garbage after the machine has stalled @exhaustive', async () => {
  const wasm = brotliDecompressSync(readFileSync(join(REGO, 'opa.wasm.br')));
  const worker = new Worker(STALLING_WORKER, {
    eval: true,
    workerData: await WebAssembly.compile(wasm),
  });
  const count = 80;
  for (let sent = 0; sent < count; sent += 1)
    worker.postMessage({
      program: JSON.stringify({
        policies: [{ name: 'p.rego', text: POLICY }],
        data: {},
      }),
      call: JSON.stringify({ query: 'data.p.big' }),
      input: JSON.stringify('a'.repeat(10_000)),
    });
  const answers: unknown[] = [];
  for await (const [message] of on(worker, 'message'))
    if (!message.isEvaluating && answers.push(message) === count) break;
  await worker.terminate();
  expect(answers).toEqual(Array(count).fill({ result: true }));
});
