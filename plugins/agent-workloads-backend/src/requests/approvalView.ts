import {
  gateEndText,
  isFinalPhase,
  timeText,
  type Approval,
  type AskedApproval,
  type GateView,
  type Proposal,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Dossier } from '../domain/gate/dossier';
import { begunEarly, earlyWords, resultOf } from '../domain/portalActions/work';

type Standing = Pick<Approval, 'state' | 'message'>;

export function askedApproval(
  workload: AskedApproval['workload'],
  portalUrl: string,
): AskedApproval {
  const { cluster, namespace, name, uid } = workload;
  const page = `/agent-workloads/${cluster}/${namespace}/${name}/gate`;
  return {
    id: name,
    url: `${portalUrl.replace(/\/$/, '')}${page}?attempt=1&uid=${uid}`,
    workload: { cluster, namespace, name, uid },
  };
}

/** A request for the program that asked. `actions` has something only after an approval that the portal sealed. */
export function approvalView({
  workload,
  gate,
  dossier,
  proposal,
  portalUrl,
}: {
  workload: WorkloadDetail;
  gate: GateView | undefined;
  dossier: Dossier | undefined;
  /** As the program wrote it. */
  proposal: Proposal | undefined;
  portalUrl: string;
}): Approval {
  const isEnded = isFinalPhase(workload.phase);
  const standing = gate ? standingAt(gate, dossier) : beforeGate(workload);
  const isApproved = standing.state === 'Approved';
  const { by = [], comment, selection } = gate?.outcome ?? {};
  const approved = isApproved && dossier ? dossier.actions : [];
  const early = earlyActions(dossier, { isEnded });
  // Whoever reads only the message must not think that nothing happened.
  const ran =
    !isApproved && gate?.state !== 'Waiting' && earlyWords(dossier?.work);
  return {
    ...askedApproval(workload, portalUrl),
    title: workload.objective,
    ...standing,
    ...(ran && { message: `${standing.message.replace(/\.$/, '')}. ${ran}` }),
    isEnded,
    ...(gate && { deadline: gate.deadline }),
    ...(proposal && { proposal }),
    by: gate?.state === 'Waiting' ? [] : by,
    ...(comment && { comment }),
    comments: (gate?.decisions ?? []).flatMap(one =>
      one.comment ? { by: one.by, text: one.comment } : [],
    ),
    actions: approved.flatMap(({ runs }) => {
      if (runs?.use === undefined) return runs ?? [];
      const { schema: _schema, ...action } = runs;
      const item = dossier?.work?.find(one => one.action.id === runs.id);
      const before = { state: isEnded ? 'notDone' : 'queued' } as const;
      return { ...action, result: item ? resultOf(item, { isEnded }) : before };
    }),
    ...(early.length > 0 && { early }),
    answers: (isApproved && selection?.answers) || {},
  };
}

function earlyActions(
  dossier: Dossier | undefined,
  run: { isEnded: boolean },
): Approval['actions'] {
  return begunEarly(dossier?.work).flatMap(item => {
    const proposed = dossier?.actions[item.place]?.proposed;
    if (!proposed) return [];
    const { schema: _schema, ...action } = proposed;
    return { ...action, result: resultOf(item, run) };
  });
}

function beforeGate({ phase, message }: WorkloadDetail): Standing {
  return isFinalPhase(phase)
    ? { state: 'Failed', message: message ?? 'The request failed' }
    : { state: 'Pending', message: message ?? 'The gate opens in a moment' };
}

function standingAt(gate: GateView, dossier: Dossier | undefined): Standing {
  const { state, outcome, policy, terms, missing, problem } = gate;
  if (state === 'Waiting') {
    const needsPeople =
      !outcome &&
      missing.length > 0 &&
      (policy?.verdict === 'review' ||
        (policy !== undefined && terms.mode === 'Manual'));
    return needsPeople
      ? { state, message: problem ?? missing.join('; ') }
      : { state: 'Pending', message: 'a decision' };
  }
  const message = gateEndText(gate, {
    person: ref => ref,
    time: time => timeText(time, 'UTC'),
  });
  if (state === 'TimedOut') return { state: 'Expired', message };
  if (state === 'Rejected')
    return { state: outcome?.sentBack ? 'SentBack' : state, message };
  if (state !== 'Approved') return { state: 'Failed', message };
  if (outcome?.state !== state)
    return {
      state: 'Failed',
      message: 'The portal did not record this approval itself',
    };
  return dossier?.proposal
    ? { state, message }
    : { state: 'Failed', message: 'Nobody can read what was approved' };
}
