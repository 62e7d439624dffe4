import {
  readNodes,
  type NodeCompression,
} from '../../core/domain/argo/nodes/nodes';
import {
  resetNodes,
  type NodeReset,
} from '../../core/domain/argo/nodes/resetNodes';
import type { TemplateLookup } from '../../core/domain/argo/templates/resolveTemplate';
import type { Workflow, WorkflowTemplate } from '../../core/domain/argo/types';
import { formatStepNames } from '../../core/domain/formatStepNames';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { matchStartRules } from '../../core/domain/rules/approval/matchStartRules';
import type { Run } from '../../core/domain/run/Run';
import {
  countStartedSteps,
  type Suspension,
} from '../../core/domain/run/start/suspension';
import { listRemainingSteps } from '../../core/domain/run/suspend/listReleasedSteps';
import { toKubeTimestamp } from '../../core/domain/time';
import type { AttemptRecord } from '../../core/storage/history/records';
import { checkTemplateEdits } from './checkTemplateEdits';
import { findResetRefusal } from './findResetRefusal';
import {
  listKeptSteps,
  listRetriedSteps,
  type RetriedSteps,
} from './listRetriedSteps';
import { findKillTime, findPodGCRefusal } from './podCleanup';

export interface ResetPlan {
  reset: NodeReset;
  compression?: NodeCompression;
  steps: RetriedSteps;
  suspension: Suspension;
  reachesSuspend: boolean;
  warning?: string;
}

interface FailedAttempt {
  run: Run;
  record: Pick<AttemptRecord, 'attempt' | 'status'>;
  template: WorkflowTemplate | undefined;
  lookup: TemplateLookup;
  connection: Connection;
  now: Date;
}

/** Decides what a retry runs, and whether it waits at a start gate. Returns the reason if the Workflow rules it out. */
export function planReset(
  failed: Workflow,
  { run, record, template, lookup, connection, now }: FailedAttempt,
): ResetPlan | string {
  const reading = readNodes(failed.status);
  if ('problem' in reading)
    return reading.offloaded
      ? "Argo keeps the run's steps in its own database, where Backstage can't reset them"
      : reading.problem;
  const { nodes, compression } = reading;
  // The kept steps must have ended before this time, also by Argo's clock.
  const at = [toKubeTimestamp(now), failed.status?.finishedAt].sort()[1] ?? '';
  const reset = resetNodes(failed.metadata.name, nodes, at);
  const remaining = listRemainingSteps(failed, reset.nodes);

  const edits = checkTemplateEdits(failed, remaining, { lookup, connection });
  if (!template) return edits.refusal ?? "The run's template is gone";
  if (edits.refusal) {
    const kept = listKeptSteps(run, reset);
    return kept.length > 0
      ? `${edits.refusal}. Run again also repeats ${formatStepNames(kept)}`
      : edits.refusal;
  }
  const replaced = Object.values(nodes).filter(
    ({ id, type }) => type === 'Pod' && reset.removed.has(id),
  );
  const refusal =
    findResetRefusal(failed, nodes, reset) ??
    findPodGCRefusal(failed, replaced, now);
  if (refusal) return refusal;

  const steps = listRetriedSteps(run, reset, remaining);
  const parameters = Object.fromEntries(
    (failed.spec.arguments?.parameters ?? []).map(each => [
      each.name,
      each.value ?? '',
    ]),
  );
  const notBefore = findKillTime(failed, replaced);
  return {
    reset,
    compression,
    steps,
    suspension: {
      attempt: record.attempt + 1,
      at,
      hasGate:
        run.gates.length > 0 ||
        Boolean(record.status.gates?.length) ||
        matchStartRules({ connection, template, lookup, parameters }).length >
          0,
      retry: {
        keptSteps: countStartedSteps(Object.values(reset.nodes)),
        steps: [...steps.failedSteps, ...steps.laterSteps],
        ...(steps.isIncomplete && { isIncomplete: true }),
        ...(notBefore && { notBefore }),
      },
    },
    reachesSuspend: remaining.reachesSuspend,
    warning: edits.warning,
  };
}
