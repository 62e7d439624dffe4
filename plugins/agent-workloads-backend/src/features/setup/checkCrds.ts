import { readFileSync } from 'node:fs';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { parse } from 'yaml';
import type {
  ApiServerFetch,
  Schema,
  SetupProblem,
} from '../../core/kube/ApiServerFetch';

/** Returns the paths of all fields in a schema. */
function listFieldPaths(schema: Schema | undefined, prefix = ''): string[] {
  const own = Object.entries(schema?.properties ?? {}).flatMap(
    ([key, value]) => [
      `${prefix}${key}`,
      ...listFieldPaths(value, `${prefix}${key}.`),
    ],
  );
  return schema?.items
    ? [...own, ...listFieldPaths(schema.items, prefix)]
    : own;
}

/** Returns fields of our definition that the API server does not serve. */
export function findMissingSchemaFields(
  ours: Schema,
  served: Schema | undefined,
): string[] {
  const servedPaths = new Set(listFieldPaths(served));
  return listFieldPaths(ours).filter(path => !servedPaths.has(path));
}

function loadBundledSchema(): Schema {
  const file = resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-common',
    'crds/agentworkloads.agent-workloads.io.yaml',
  );
  const crd = parse(readFileSync(file, 'utf8'));
  const { spec, status } =
    crd.spec.versions[0].schema.openAPIV3Schema.properties;
  return { properties: { spec, status } };
}

/** Reports the CRDs that are missing or outdated in the cluster. */
export async function checkCrds(options: {
  apiFetch: ApiServerFetch;
  kubectl: string;
  connected?: readonly string[];
}): Promise<SetupProblem[]> {
  const { apiFetch, kubectl, connected = [] } = options;
  const [argo, workloads, openapi] = await Promise.all([
    apiFetch('GET', '/apis/argoproj.io/v1alpha1'),
    apiFetch('GET', '/apis/agent-workloads.io/v1alpha1'),
    apiFetch('GET', '/openapi/v3/apis/agent-workloads.io/v1alpha1'),
  ]);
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
  const cure = [`${kubectl} apply --server-side -k install`];
  if (workloads.status !== 200) {
    const what = 'The resource AgentWorkload is not installed.';
    return [...problems, { what, cure }];
  }
  const kinds = workloads.body?.resources?.map(({ kind }) => kind);
  if (kinds && !kinds.includes('AgentWorkloadSchedule'))
    problems.push({
      what: 'The resource AgentWorkloadSchedule is not installed: the installation is older than this backend.',
      cure,
    });
  const served = Object.values(openapi.body?.components?.schemas ?? {}).find(
    schema =>
      schema['x-kubernetes-group-version-kind']?.some(
        ({ kind }) => kind === 'AgentWorkload',
      ),
  );
  const missing = served
    ? findMissingSchemaFields(loadBundledSchema(), served).filter(
        // Only connected namespaces need these fields.
        path =>
          connected.length > 0 ||
          !/\.(workflowRef|rules|gates\.(revision|approvedOutputs|artifactDigests))\b/.test(
            path,
          ),
      )
    : [];
  if (missing.length > 0 && missing.every(path => path.includes('.extension')))
    problems.push({
      what: "The installed AgentWorkload is older than this backend, so an emergency stop can't give approvers more time.",
      cure,
      isOptional: true,
    });
  else if (missing.length > 0)
    problems.push({
      what: `The installed AgentWorkload is older than this backend; it lacks ${missing
        .slice(0, 3)
        .join(', ')}${missing.length > 3 ? ', …' : ''}.`,
      cure,
    });
  return problems;
}
