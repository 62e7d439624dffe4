import { randomUUID } from 'node:crypto';
import type {
  LaunchRequest,
  Selection,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { refOf, type People, type Person } from '../Person';

export const PIPELINE = 'refunds';
const OWNER = 'group:default/market-research';
/** The agent asks about it. */
export const answers = { voucher: true };

type Launch = Omit<LaunchRequest, 'cluster' | 'namespace' | 'name'>;

export const isEnded = ({ phase }: WorkloadDetail) =>
  phase === 'Completed' || phase === 'Failed';

export const requestOf = (name: string, more: Partial<Launch> = {}) => ({
  ...refOf(name),
  objective: 'Refund the open complaints of this week.',
  owner: OWNER,
  pipeline: { name: PIPELINE },
  ...more,
});

export const launch = (
  { rita }: People,
  name: string,
  more?: Partial<Launch>,
) =>
  rita.client.launch(requestOf(name, more), { idempotencyKey: randomUUID() });

/** A rejection or exclusion in a concurrent run flags the same refund here. The gate then asks the person to look again. */
export async function approveUntilEnded(
  person: Person,
  name: string,
  selection?: Selection,
  comment?: string,
): Promise<WorkloadDetail> {
  for (;;) {
    const vote = await person
      .decide(name, { decision: 'approve', selection, comment })
      .catch(error => {
        if (
          !/actions need approval has changed/.test(`${error} ${error.cause}`)
        )
          throw error;
      });
    if (!vote) continue;
    const workload = await person.until(
      name,
      now =>
        isEnded(now) ||
        now.gateHistory.some(
          ({ decisions, outdated }) =>
            decisions.at(-1)?.id === vote.id && outdated?.includes(vote.by),
        ),
    );
    if (isEnded(workload)) return workload;
  }
}

/** Approves all refunds of a run, and waits for its end. */
export const approve = ({ adam }: People, name: string) =>
  approveUntilEnded(adam, name, { answers }, 'Fine');

/** Selects Run now, and returns the name of the run. */
export async function runNow(
  { client }: Person,
  schedule: string,
): Promise<string> {
  const { generation } = await client.getSchedule(refOf(schedule));
  const { name } = await client.runSchedule(
    refOf(schedule),
    { generation },
    { idempotencyKey: randomUUID() },
  );
  return name;
}

/** Selects Run now, approves, and waits for the run to complete. */
export async function completeScheduledRun(
  { rita, adam }: People,
  schedule: string,
): Promise<void> {
  const name = await runNow(rita, schedule);
  await adam.decide(name, { decision: 'approve' });
  const { state, message } = await adam.until(name, isEnded);
  if (state !== 'Completed') throw new Error(`${name} failed: ${message}`);
}
