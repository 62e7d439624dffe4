import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { APPROVERS, AUTHORS } from './backstage';
import { NAMESPACE } from './namespaces';
import { getPath, type People } from './People';
import { ACT, approval, type Story } from './stories';

const PATH = `/schedules/embedded/${NAMESPACE}/yearly`;
/** It is never due during a story. */
const TIMING = { schedule: '0 0 1 1 *' };
const LAUNCH = {
  cluster: 'embedded',
  namespace: NAMESPACE,
  name: 'yearly',
  objective: 'run',
  pipeline: { name: 'agent' },
};

async function readGeneration(people: People): Promise<number> {
  const request = { method: 'GET', path: PATH, by: 'rita' } as const;
  return (await people.send<ScheduleView>(request)).body.generation;
}

/** A call that got no answer may have changed the schedule, so Rita reloads the page after a conflict. */
async function change(people: People, fields: object): Promise<void> {
  for (let status = 0; status !== 200;) {
    const body = { generation: await readGeneration(people), ...fields };
    ({ status } = await people.send(
      { method: 'PATCH', path: PATH, by: 'rita', body },
      [409],
    ));
  }
}

/** Linus tries again if that is refused, because a stop may be released. */
async function runNow(people: People): Promise<void> {
  const body = { generation: await readGeneration(people) };
  const call = { path: `${PATH}/runs`, by: 'linus', key: 'run-it-now', body };
  while ((await people.send({ method: 'POST', ...call }, [409])).status === 409)
    await people.wait(1);
}

/** Fails the replay unless the gate refuses this approver as an author, or has ended meanwhile. */
async function expectBarred(people: People, by: string): Promise<void> {
  const open = await people.untilOpen('run');
  if (!open) return;
  const { nodeId, evidenceDigest } = open.gate;
  const { status, body } = await people.send<{ error?: string }>(
    {
      method: 'POST',
      path: `${getPath(open.workload)}/gates/${nodeId}/decisions`,
      by,
      key: `approve-by-${by}`,
      body: { decision: 'approve', evidenceDigest },
    },
    [403, 404, 409],
  );
  if (status < 404 && !/own request|values you chose/.test(body.error ?? ''))
    throw new Error(`${by} wasn't refused as an author, but got ${status}`);
}

/** Ada schedules a job, and Rita suspends, resumes and saves it. Both are approvers, and neither may approve its run. */
export const SCHEDULE_STORIES: Story[] = [
  {
    name: 'schedule-saved',
    pipeline: 'agent',
    isConnected: true,
    job: { gatedAttempts: [] },
    tasks: [{ name: 'gate', gate: true }, ACT],
    async play(people, _, admin) {
      await admin.setConnection({ approvers: [APPROVERS, ...AUTHORS] });
      await people.send({
        method: 'POST',
        path: '/schedules',
        by: 'ada',
        key: 'the-schedule',
        body: { launch: LAUNCH, timing: TIMING },
      });
      people.backUp();
      await change(people, { timing: { ...TIMING, suspend: true } });
      await change(people, { timing: TIMING });
      await change(people, { timing: TIMING, launch: LAUNCH });
      await runNow(people);
      for (const by of ['ada', 'rita']) await expectBarred(people, by);
      await people.vote(approval('run', 'grace'));
      await people.finish('run');
    },
    expected: { run: 'Completed' },
  },
];
