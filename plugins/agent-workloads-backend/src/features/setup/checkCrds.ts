import { getErrorMessage } from '../../core/domain/text';
import type {
  ApiServerFetch,
  SetupProblem,
} from '../../core/kube/ApiServerFetch';
import { listSchemaGaps } from '../../core/kube/manifests/listSchemaGaps';
import { formatGaps } from '../../core/kube/manifests/ManifestCheck';

/** Reports the CRDs that are missing or outdated in the cluster. */
export async function checkCrds(options: {
  apiFetch: ApiServerFetch;
  kubectl: string;
  upgradeCommand: string;
}): Promise<SetupProblem[]> {
  const { apiFetch, kubectl } = options;
  const argo = await apiFetch('GET', '/apis/argoproj.io/v1alpha1');
  const problems: SetupProblem[] = [];
  // Argo CD, Rollouts and Events share the API group.
  if (
    argo.status !== 200 ||
    argo.body?.resources?.every(({ kind }) => kind !== 'Workflow')
  )
    problems.push(
      [200, 404].includes(argo.status)
        ? {
            what: 'Argo Workflows is not installed.',
            cure: ['See "Install Argo Workflows" in docs/how-to/install.md'],
          }
        : {
            what: `Failed to check whether Argo Workflows is installed: the cluster answered with status ${argo.status}.`,
            cure: [`${kubectl} api-resources --api-group=argoproj.io`],
          },
    );
  try {
    const gaps = (await listSchemaGaps(apiFetch)).map(({ path }) => path);
    if (gaps.length > 0)
      problems.push({
        what: `The CRDs are missing, or older than this backend. The cluster lacks ${formatGaps(gaps)}.`,
        cure: [options.upgradeCommand],
      });
  } catch (error) {
    problems.push({
      what: `Failed to check the CRDs: ${getErrorMessage(error)}.`,
      cure: [`${kubectl} explain agentworkloads`],
      isOptional: true,
    });
  }
  return problems;
}
