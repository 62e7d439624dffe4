/** Measures launches in the embedded cluster. Compare the ratio to a nearly empty cluster, because machines differ. */
import { checkLimit } from './checkLimit';
import { startCluster } from './startCluster';

const ROUNDS = 100;
/** Compiles the code first. */
const WARM_UP = 50;
const SIZES = [10, 10_000];

/** Milliseconds of one launch, with everything that the cluster does meanwhile. */
async function measure(size: number) {
  const cluster = await startCluster(size);
  for (let i = 0; i < WARM_UP; i++) await cluster.launch(`warm-up-${i}`);
  const before = process.cpuUsage();
  const start = performance.now();
  for (let i = 0; i < ROUNDS; i++) await cluster.launch(`launch-${i}`);
  const wall = (performance.now() - start) / ROUNDS;
  const { user, system } = process.cpuUsage(before);
  await cluster.stop();
  return { size, wall, cpu: (user + system) / 1000 / ROUNDS };
}

async function main() {
  let reference: number | undefined;
  for (const size of SIZES) {
    const { wall, cpu } = await measure(size);
    reference ??= cpu;
    console.log(
      `${size} stored workloads: ${wall.toFixed(1)} ms, processor ${cpu.toFixed(
        1,
      )} ms, ${(cpu / reference).toFixed(1)} × the nearly empty cluster`,
    );
    checkLimit(cpu / reference, 2, '×');
  }
}

void main();
