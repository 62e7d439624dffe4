import { PAST_TIME } from '../../features/backfills/__testUtils__/aBackfill';
import { ACCESS_RULES, addBackfill } from './accessRules';
import type { Operation } from './listOperations';
import type { BusyPortal } from './startBusyPortal';
import type { Call } from './startPortal';

/** In a connected namespace, the calls that would prepare these requests are refused too. */
const REFUSED_BODIES: Record<string, object> = {
  putPolicy: { text: '', tests: '', version: '' },
  confirmPolicy: { version: '' },
  changeRule: { rule: 'small-amounts', change: 'keep' },
  takeOffer: { workflowUid: 'a', nodeId: 'a', actionId: 'a', id: 'a' },
};

/** The request of the operation's access rule, for an object in `demo`. */
export async function prepareCall(
  portal: BusyPortal,
  { id }: Operation,
  connection: object | undefined,
): Promise<Call> {
  if (id === 'backfillCronWorkflow')
    return { path: { name: 'backup' }, body: { times: [PAST_TIME] } };
  if (id === 'dismissJobFailures')
    return {
      path: { kind: 'CronWorkflow', name: 'backup' },
      body: { times: [PAST_TIME] },
    };
  if (id === 'stopCronWorkflowBackfill')
    return { path: { name: 'backup', id: await addBackfill(portal, 'demo') } };
  if (id === 'setCronWorkflowSuspension')
    return { path: { name: 'backup' }, body: { suspend: true } };
  if (/CronWorkflow|Job/.test(id))
    return { path: { kind: 'CronWorkflow', name: 'backup' } };
  if (connection && id in REFUSED_BODIES)
    return { path: { name: 'refunds' }, body: REFUSED_BODIES[id] };
  const { request = {} } = ACCESS_RULES[id] ?? {};
  const call = typeof request === 'function' ? await request(portal) : request;
  // A connected namespace has no proposals.
  return connection && id === 'getProposal'
    ? { path: { ...call.path, digest: `sha256:${'0'.repeat(64)}` } }
    : call;
}
