import type {
  GateView,
  WorkloadDetail,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasEnded, isWaiting } from '../../Person';
import { DEMO, type Portal, type User } from './Portal';

export const JOBS = { cluster: 'embedded', namespace: 'team-platform' };
export const REFUNDS = {
  ...DEMO,
  objective: 'Refund the open complaints',
  pipeline: { name: 'refunds' },
};
export const YEARLY = { schedule: '0 3 1 1 *' };

export type WaitingRun = WorkloadRef & {
  uid: string;
  attempt: number;
  nodeId: string;
  gate: GateView;
};

export async function untilWaiting(
  portal: Portal,
  path: WorkloadRef,
): Promise<WaitingRun> {
  const { uid, attempt, gateHistory } = await portal.until<WorkloadDetail>(
    'getWorkload',
    { path },
    isWaiting,
  );
  const gate = gateHistory.at(-1);
  if (!gate) throw new Error(`${path.name} has no gate`);
  return { ...path, uid, attempt, nodeId: gate.nodeId, gate };
}

export function untilEnded(
  portal: Portal,
  path: WorkloadRef,
  attempt: number = 1,
): Promise<WorkloadDetail> {
  return portal.until<WorkloadDetail>(
    'getWorkload',
    { path },
    run => run.attempt === attempt && hasEnded(run),
  );
}

export async function launch(
  portal: Portal,
  body: object,
  as: User = 'rita',
): Promise<WorkloadRef> {
  const { cluster, namespace, name } = await portal.call<WorkloadDetail>(
    'createWorkload',
    { as, body },
  );
  return { cluster, namespace, name };
}

/** A request that a team's rule could approve. */
export function aRequest(title: string, amount = 20): object {
  return {
    title,
    confidence: 0.9,
    mode: 'PolicyThenManual',
    approvers: ['user:default/adam', 'user:default/petra'],
    actions: [
      {
        id: 'a',
        kind: 'refund',
        title: `Refund ${amount} EUR`,
        destructive: false,
        parameters: { amount, currency: 'EUR' },
      },
    ],
  };
}

/** Rita asks for approval. */
export async function ask(portal: Portal, body: object): Promise<WaitingRun> {
  const { id: name } = await portal.call<{ id: string }>('requestApproval', {
    as: 'rita',
    body,
  });
  return untilWaiting(portal, { ...DEMO, name });
}

/** The body of an approval on the gate's page. */
export function anApproval({ gate }: WaitingRun, more: object = {}): object {
  const { evidenceDigest } = gate;
  return { decision: 'approve', evidenceDigest, onPage: true, ...more };
}

export async function approve(
  portal: Portal,
  run: WaitingRun,
  more?: object,
): Promise<WaitingRun> {
  await portal.request('decideGate', {
    path: run,
    body: anApproval(run, more),
  });
  await untilEnded(portal, run);
  return run;
}

/** The body of Run again for the latest attempt. */
export function aRerun({ attempt, controls }: WorkloadDetail): object {
  return { attempt, specDigest: controls?.specDigest };
}
