import { useMemo } from 'react';
import type {
  AttemptView,
  GateDossier,
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { useAttempt } from '../shared/hooks/useWorkload';
import {
  isPlainGate,
  omitAgentFacts,
  type SuspendDetails,
} from './context/plainGate';
import type { GateQuestion } from './decision/selection';
import { listQuestions } from './decision/suppliedAnswers';
import { type Decision, useDecision } from './decision/useDecision';
import { type EvaluatedAction, getEvaluatedActions } from './proposal/proposal';
import { useDossier } from './useDossier';

/** What the page of every gate needs, in an environment and in a connected namespace. */
export interface GateReview {
  workload: WorkloadDetail;
  gate: GateView;
  isOpen: boolean;
  /** True if no agent proposed anything. */
  isPlain: boolean;
  attempt: ServerQuery<AttemptView>;
  dossier: ServerQuery<GateDossier>;
  /** True until the dossier has failed to load, or is for the gate's current revision. */
  isDossierLoading: boolean;
  actions: readonly EvaluatedAction[];
  /** Empty if the gate has a problem. */
  shownActions: readonly EvaluatedAction[];
  questions: GateQuestion[];
  suspend?: SuspendDetails;
  /** What is missing from the context. An approver must confirm it. */
  contextProblems: string[];
  decision: Decision;
  artifactsLink: string;
}

export function useGateReview(
  workload: WorkloadDetail,
  fullGate: GateView,
): GateReview {
  const isPlain = isPlainGate(workload, fullGate);
  const gate = isPlain ? omitAgentFacts(fullGate) : fullGate;
  const attempt = useAttempt(workload, gate.attempt);
  const dossier = useDossier(workload, gate);
  const facts = dossier.data;
  const actions = useMemo(
    () => (facts ? getEvaluatedActions(facts) : []),
    [facts],
  );
  const decision = useDecision(workload, gate, actions, dossier);
  const links = useLinks();
  return {
    workload,
    gate,
    isOpen: gate.state === 'Waiting',
    isPlain,
    attempt,
    dossier,
    // The gate and its files load separately, and an approval must be for the files on the page.
    isDossierLoading: facts
      ? facts.gate.revision?.number !== gate.revision?.number
      : !dossier.error,
    actions,
    shownActions: gate.problem ? [] : actions,
    questions: facts ? listQuestions(facts) : [],
    suspend:
      attempt.data?.nodes.find(({ id }) => id === gate.nodeId)?.suspend ??
      facts?.context?.suspend,
    contextProblems: facts?.context?.problem ? [facts.context.problem] : [],
    decision,
    artifactsLink: links.workload(workload, 'artifacts', {
      attempt: gate.attempt,
    }),
  };
}
