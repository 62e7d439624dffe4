import type { Problem } from '../pipeline/problem';
import { truncate } from '../text';
import type { Run } from './Run';
import { withoutTries } from '../argo/nodes/tries';

const MAX_DETAIL_LENGTH = 300;

/** Why Argo's retries force the controller to stop a run of an environment. */
export function findRetryProblem(run: Run): Problem | undefined {
  const { inheritedRetries, gates } = run;
  if (inheritedRetries?.retriesRejection && gates.length === 0)
    return {
      code: 'GateRetried',
      field: '',
      message:
        "The run was stopped before its first gate, because Argo's default retryStrategy retries failures, and a rejection is one. Add retryStrategy: { limit: '0' } to the pipeline's templateDefaults, or set retryPolicy: OnError in Argo's workflowDefaults",
    };
  const acting = inheritedRetries?.actingTemplates ?? [];
  if (acting.length > 0 && gates.every(({ phase }) => phase !== 'Succeeded')) {
    const names = truncate(acting.join(', '), MAX_DETAIL_LENGTH);
    const noun = acting.length > 1 ? 'templates' : 'template';
    return {
      code: 'ActionRetried',
      field: '',
      message: `The run was stopped, because a default retryStrategy could repeat an approved action. Add retryStrategy: { limit: '0' } to the ${noun} ${names}. If the pipeline was created with the form, apply "Change this pipeline" once instead`,
    };
  }
  if (!hasRestartedGate(run)) return undefined;
  const step = run.graph.find(({ phase }) => phase === 'Error');
  const error = truncate(step?.message ?? 'Error', MAX_DETAIL_LENGTH);
  const cause = step ? `Step ${step.displayName}: ${error}. ` : '';
  return {
    code: 'GateRetried',
    field: '',
    message: `${cause}Argo began to retry the steps around a gate, so the run was stopped. Check what it has done before you run it again`,
  };
}

/**
 * A step's error is also its DAG's, so Argo retries the whole DAG even if the step has opted out. The gate in the second
 * try holds the acting steps until the controller sees this.
 */
function hasRestartedGate({ name, nodes, plan, gates }: Run): boolean {
  const groups = new Set(
    plan.flatMap(step => (step.kind === 'gate' ? step.groups : [])),
  );
  return Object.values(nodes)
    .filter(node => node.name.endsWith('(1)'))
    .map(node => node.name.slice(0, -'(1)'.length))
    .some(
      retried =>
        groups.has(withoutTries(retried).slice(name.length)) ||
        // The plan lacks the gates inside other WorkflowTemplates.
        gates.some(gate => gate.name.startsWith(`${retried}(`)),
    );
}
