import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoWorkflowSpec, Workflow } from '../argo/types';
import { computeDigest } from '../digest';
import { isRecord } from '../isRecord';
import { omitStepTitle } from '../pipeline/stepTitle';
import { readCopyDigests } from './calls/templateCopies';
import { addLegacyClaimTimestamps } from './digestVersions';
import type { RunKind } from './runKind';
import { isAwaitingStart } from './start/suspension';
import { isStartGate } from './start/startGateId';

/** A digest takes milliseconds for a large pipeline. Objects in the caches never change. */
const digestCache = new WeakMap<object, string>();
const connectedDigestCache = new WeakMap<object, string>();

/**
 * Digest of everything that decides which steps a run executes: the pipeline that Argo stored at the start, and the
 * run's own spec with its arguments, which Argo may merge into it again.
 */
export function computePipelineDigest(
  workflow: Workflow,
  kind: RunKind,
): string {
  // No step can choose a template before the start, so a start gate also covers the referenced ones.
  if (!kind.hasFixedSteps && !isAwaitingStart(workflow))
    return computeConnectedDigest(workflow);
  const cached = digestCache.get(workflow);
  if (cached !== undefined) return cached;
  // Argo writes the whole Workflow at each change, and its versions differ in the fields that they write as `null`.
  const digest = computeDigest(withoutNulls(getDigestInput(workflow)));
  digestCache.set(workflow, digest);
  return digest;
}

/** True if the run still executes the steps that it had when a gate opened. */
export function hasSameSteps(
  workflow: Workflow,
  gate: Pick<WorkloadGate, 'pipelineDigest'> & { nodeId?: string },
  kind: RunKind,
): boolean {
  if (isStartGate(gate.nodeId ?? '') && !isAwaitingStart(workflow)) return true;
  if (gate.pipelineDigest === computePipelineDigest(workflow, kind))
    return true;
  // The digests of older gates counted each `null`.
  const steps = getDigestInput(workflow);
  return [steps, addLegacyClaimTimestamps(withoutNulls(steps))].some(
    variant => computeDigest(variant) === gate.pipelineDigest,
  );
}

/** Argo stores a template that is chosen at run time only when a step reaches it. That must not disturb an open gate. */
function computeConnectedDigest(workflow: Workflow): string {
  const { spec, stored } = getDigestInput(workflow);
  const digest =
    connectedDigestCache.get(workflow) ??
    computeDigest(withoutNulls({ spec, stored }));
  connectedDigestCache.set(workflow, digest);
  return digest;
}

function getDigestInput(
  workflow: Workflow,
): Record<'spec' | 'stored' | 'templates', object> {
  const { spec, status } = workflow;
  // Only a start gate covers the backend's copies, so no other run can hide an edit behind their annotation.
  const copies = isAwaitingStart(workflow) ? readCopyDigests(workflow) : {};
  return {
    spec: omitControlFields(omitTitles(spec)),
    stored: omitControlFields(
      omitTitles(status?.storedWorkflowTemplateSpec ?? {}),
    ),
    templates: Object.fromEntries(
      Object.entries(status?.storedTemplates ?? {}).map(([key, template]) => [
        key,
        copies[key] ?? omitStepTitle(template),
      ]),
    ),
  };
}

/** A title changes no step, so a pipeline that gains one still counts as approved before. */
function omitTitles(spec: ArgoWorkflowSpec): ArgoWorkflowSpec {
  return Array.isArray(spec.templates)
    ? { ...spec, templates: spec.templates.map(omitStepTitle) }
    : spec;
}

/** Removes the fields that pause and stop runs. Argo copies them, but they change no step. */
function omitControlFields({
  suspend: _suspend,
  shutdown: _shutdown,
  ...rest
}: ArgoWorkflowSpec) {
  return rest;
}

/** Without fields that are `null`, and without the metadata of a claim that had nothing else. */
function withoutNulls(object: unknown): unknown {
  if (Array.isArray(object)) return object.map(withoutNulls);
  if (!isRecord(object)) return object;
  const fields = Object.entries(object)
    .filter(([, field]) => field !== null)
    .map(([name, field]) => [name, withoutNulls(field)] as const);
  return Object.fromEntries(
    fields.filter(
      ([name, field]) =>
        name !== 'metadata' || Object.keys(Object(field)).length,
    ),
  );
}
