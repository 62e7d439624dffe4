import {
  describeGateEnd,
  hasPipelineChanged,
  type AttemptRecord,
  type Connection,
  type TemplateLookup,
  type Workflow,
} from '../../core';

/** Why a decision about the failed attempt, or an edit of its templates, rules out a retry. */
export function findAttemptRefusal(
  workflow: Workflow,
  { status }: AttemptRecord,
  { lookup, connection }: { lookup: TemplateLookup; connection: Connection },
): string | undefined {
  const gates = status.gates ?? [];
  const refused = gates.find(({ state }) =>
    ['Rejected', 'TimedOut', 'Bypassed'].includes(state),
  );
  if (!refused && workflow.spec.shutdown)
    return "The run was stopped, so it can't be retried";
  const gate =
    refused ??
    gates.find(({ state }) => state !== 'Approved' && state !== 'Answered');
  if (gate) {
    // The reason can have comments and answers, which the caller may not be allowed to see.
    const { name, state } = gate;
    return `${describeGateEnd({
      name: name.replace(/\(.*/s, ''),
      state,
    })}, so the run can't be retried`;
  }
  const missing = listTemplateSources(workflow).find(
    ({ name, clusterScope }) => !lookup(name, clusterScope),
  );
  if (missing)
    return `The template ${missing.name} is gone, or Backstage can't read it`;
  return hasPipelineChanged(workflow, lookup, connection)
    ? 'The template has changed since the run started, and a retry would keep the old steps'
    : undefined;
}

/** Argo validates a reset Workflow against today's templates. */
function listTemplateSources({
  spec,
  status,
}: Workflow): Array<{ name: string; clusterScope: boolean }> {
  const own = spec.workflowTemplateRef;
  const referenced = Object.keys(status?.storedTemplates ?? {})
    .map(key => key.split('/'))
    .map(([scope, name = '']) => ({ name, clusterScope: scope === 'cluster' }));
  return [
    ...(own
      ? [{ name: own.name, clusterScope: own.clusterScope === true }]
      : []),
    // Argo stores the steps of a ClusterWorkflowTemplate that it runs as if it were namespaced.
    ...referenced.filter(({ name }) => name && name !== own?.name),
  ];
}
