import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { refOf, type People, type Person } from '../Person';

const NESTED_GROUPS = ['approvers', 'platform'];

async function hasParent(person: Person, group: string): Promise<boolean> {
  const response = await person.ask(
    `/catalog/entities/by-name/group/default/${group}`,
  );
  if (!response.ok) return false;
  const { relations = [] }: { relations?: Array<{ type: string }> } =
    await response.json();
  return relations.some(({ type }) => type === 'childOf');
}

/**
 * A recording has no catalog, so the backend starts before the groups have their parents, and caches that for a minute.
 * A vote renews the voter's groups, even if its workload doesn't exist.
 */
export async function refreshGroups({ adam, petra }: People): Promise<void> {
  for (const group of NESTED_GROUPS)
    while (!(await hasParent(adam, group))) await sleep(200);
  for (const { client } of [adam, petra])
    await client
      .decide(
        refOf('no-such-workload'),
        'gate',
        { decision: 'claim', evidenceDigest: `sha256:${'0'.repeat(64)}` },
        { idempotencyKey: randomUUID() },
      )
      .catch((error: unknown) => {
        if (!(error instanceof ApiError && error.status === 404)) throw error;
      });
}
