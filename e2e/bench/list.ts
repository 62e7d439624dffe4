/** Measures how long the first page of the list takes. Compare the ratio to a short list, because machines differ. */
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { agentWorkloadReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from './backend';
import { checkLimit } from './checkLimit';
import { startList } from './startList';

const ROUNDS = 200;
/** Compiles the code first, as in a portal that has run for days. */
const WARM_UP = 400;
const SIZES = [100, 10_000];

const DECISIONS = {
  'all allowed': { result: AuthorizeResult.ALLOW } as const,
  'own groups only': createAgentWorkloadConditionalDecision(
    agentWorkloadReadPermission,
    {
      anyOf: [
        agentWorkloadConditions.isOwner({
          owners: ['group:default/market-research', 'user:default/grace'],
        }),
        agentWorkloadConditions.isRequester({ users: ['user:default/grace'] }),
      ],
    },
  ),
};

const atPart = (values: readonly number[], part: number) =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length * part)] ?? NaN;

async function main() {
  for (const [name, decision] of Object.entries(DECISIONS)) {
    const lists = await Promise.all(
      SIZES.map(async size => ({
        size,
        times: new Array<number>(),
        work: new Array<number>(),
        list: await startList(size, decision),
      })),
    );
    // Alternates between the lists, so that a busy machine slows all of them.
    for (let round = -WARM_UP; round < ROUNDS; round++) {
      for (const { list, times, work } of lists) {
        const { wall, cpu } = await list.measure();
        if (round < 0) continue;
        times.push(wall);
        work.push(cpu);
      }
    }
    await Promise.all(lists.map(({ list }) => list.stop()));
    const rows = lists.map(({ size, times, work }) => {
      return {
        size,
        p50: atPart(times, 0.5),
        p95: atPart(times, 0.95),
        cpu: atPart(work, 0.5),
      };
    });
    const [reference] = rows;
    for (const { size, p50, p95, cpu } of rows) {
      const ratio = cpu / (reference?.cpu ?? NaN);
      console.log(
        `${name}, ${size} waiting: p50 ${p50.toFixed(1)} ms, p95 ${p95.toFixed(
          1,
        )} ms, processor ${cpu.toFixed(1)} ms, ${ratio.toFixed(
          1,
        )} × the short list`,
      );
      checkLimit(ratio, 1.3, '×');
    }
  }
}

void main();
