import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  applySpecDefaults,
  areSpecsEquivalent,
  computeGateTerms,
  countStartedSteps,
  createTemplateLookup,
  findWorkloadTemplate,
  getNextAttemptSpec,
  getStartGateId,
  matchStartRules,
  readNodes,
  readRun,
  resetNodes,
  toKubeTimestamp,
  validateRunStart,
  type AttemptRecord,
  type CallContext,
  type LiveWorkload,
  type NodeReset,
  type Workflow,
} from '../../core';
import { buildRetriedWorkflow } from './buildRetriedWorkflow';
import { findAttemptRefusal } from './findAttemptRefusal';
import { findClusterRefusal } from './findClusterRefusal';
import { findResetRefusal } from './findResetRefusal';
import { listRetriedSteps, type RetriedSteps } from './listRetriedSteps';

export interface RetryPlan {
  /** Of the failed attempt. */
  record: AttemptRecord;
  reset: NodeReset;
  steps: RetriedSteps;
  /** What to write. */
  workflow: Workflow;
  /** Set if the retry waits at a start gate. */
  gateTerms?: GateTerms;
}

/** Checks a retry of the failed Workflow, as it is in the cluster now. Returns the reason if it is refused. */
export async function planRetry(
  context: CallContext,
  live: LiveWorkload,
  failed: Workflow | undefined,
  by: string,
): Promise<RetryPlan | string> {
  const { store, stored, seals, attempt, kind } = live;
  const { namespace, name } = stored.metadata;
  const connection = store.connections.get(namespace);
  if (!connection) return `The namespace ${namespace} is no longer connected`;
  if (!failed || failed.metadata.deletionTimestamp)
    return "The run's Workflow has been deleted, and only that has its finished steps";
  const start = seals.readStart(failed, attempt);
  if (!start || !failed.status?.finishedAt)
    return "The run's Workflow was changed outside Backstage, or its integrity key was removed";
  if (
    !areSpecsEquivalent(start.spec, getNextAttemptSpec(stored, live.requests))
  )
    return "The workload's spec has changed since the run started, and a retry would keep the old values";

  const template = findWorkloadTemplate(store, stored);
  const workload = { metadata: { namespace, name }, spec: start.spec };
  const { credentials } = context;
  const { terms, problems } = await validateRunStart(
    { store, workload, template, by, credentials },
    context,
  );
  // Only the backend writes the archive, so nobody can hide a rejection or a bypass there.
  const record = await context.history.get({ ...seals.scope, attempt });
  if (!record?.ended)
    return `The archive no longer has attempt ${attempt}, so its decisions can't be checked`;
  const lookup = createTemplateLookup(store, namespace);
  const refusal =
    findAttemptRefusal(failed, record, { lookup, connection }) ??
    problems[0]?.message;
  if (refusal || !template) return refusal ?? "The run's template is gone";
  const reading = readNodes(failed.status);
  if ('problem' in reading)
    return reading.offloaded
      ? "Argo keeps the run's steps in its own database, where Backstage can't reset them"
      : reading.problem;

  // The kept steps must have ended before this time, also by Argo's clock.
  const at =
    [
      toKubeTimestamp(context.clock.now()),
      failed.status.finishedAt,
    ].sort()[1] ?? '';
  const reset = resetNodes(failed.metadata.name, reading.nodes, at);
  const resetRefusal = findResetRefusal(failed, reading.nodes, reset);
  if (resetRefusal) return resetRefusal;

  const read = (workflow: Workflow) =>
    readRun(workflow, live.workload, template, { kind, connection });
  const run = read(failed);
  const steps = listRetriedSteps(run, reset);
  const parameters = Object.fromEntries(
    (failed.spec.arguments?.parameters ?? []).map(each => [
      each.name,
      each.value ?? '',
    ]),
  );
  const suspension = {
    attempt: attempt + 1,
    at,
    hasGate:
      run.gates.length > 0 ||
      Boolean(record.status.gates?.length) ||
      matchStartRules({ connection, template, lookup, parameters }).length > 0,
    retry: {
      keptSteps: countStartedSteps(Object.values(reset.nodes)),
      steps: [...steps.failedSteps, ...steps.laterSteps],
    },
  };
  const workflow = buildRetriedWorkflow(failed, {
    reset,
    compression: reading.compression,
    suspension,
    sealedStart: seals.sealStart(suspension.attempt, {
      ...start,
      terms,
      suspension,
    }),
  });
  const { settings } = context;
  const gateTerms = suspension.hasGate
    ? computeGateTerms(
        {
          terms,
          spec: applySpecDefaults(start.spec),
          settings,
          connection,
          lookup,
          run: read(workflow),
        },
        { id: getStartGateId(suspension.attempt) },
      )
    : undefined;
  return (
    (await findClusterRefusal(live, workflow)) ?? {
      record,
      reset,
      steps,
      workflow,
      gateTerms,
    }
  );
}
