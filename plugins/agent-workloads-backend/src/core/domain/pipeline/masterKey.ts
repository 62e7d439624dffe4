import type { WorkflowTemplate } from '../argo/types';
import type { PipelineProblem } from './problem';

/** Holds the master key of an environment's LiteLLM. */
export const MASTER_KEY_SECRET = 'agent-workloads-litellm-master';

/** Does not match longer names, such as `agent-workloads-litellm-master-2`. */
const SECRET_NAME_PATTERN = new RegExp(`${MASTER_KEY_SECRET}(?![-.a-z0-9])`);

/**
 * Refuses a pipeline that names the master key's Secret, before or after a gate. It searches the whole spec, because a
 * pod can also get a Secret through a parameter, a `podSpecPatch` or the manifest of a resource template.
 */
export function checkMasterKey(
  templates: Iterable<WorkflowTemplate>,
): PipelineProblem[] {
  return [...templates]
    .filter(({ spec }) => SECRET_NAME_PATTERN.test(JSON.stringify(spec)))
    .map(({ metadata }) => ({
      code: 'SecretNotAllowed',
      rule: 'secret-not-allowed',
      path: 'spec',
      message: `${metadata.name} refers to the Secret ${MASTER_KEY_SECRET}. No step may read LiteLLM's master key. To call models, use the Secret agent-workloads-litellm`,
    }));
}
