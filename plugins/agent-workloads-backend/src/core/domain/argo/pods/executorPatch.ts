import { parse } from 'yaml';
import { canonicalJson } from '../../digest';

const securityContext = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
};

/**
 * The `podSpecPatch` with which Argo's own containers meet the Pod Security level `restricted`. A stock Argo gives them
 * no security context, and these two settings can't be inherited from the pod.
 */
export const EXECUTOR_PATCH = {
  initContainers: [{ name: 'init', securityContext }],
  containers: [{ name: 'wait', securityContext }],
};

/** True if a `podSpecPatch` is exactly {@link EXECUTOR_PATCH}, as YAML or JSON. */
export function isExecutorPatch(podSpecPatch: unknown): boolean {
  if (typeof podSpecPatch !== 'string') return false;
  try {
    return canonicalJson(parse(podSpecPatch)) === canonicalJson(EXECUTOR_PATCH);
  } catch {
    return false;
  }
}
