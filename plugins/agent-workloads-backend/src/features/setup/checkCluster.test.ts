import type { ApiServerFetch } from '../../core/kube/ApiServerFetch';
import { aServedSchema, SCHEMA_PATH } from '../../testUtils/aServedSchema';
import { checkCluster } from './checkCluster';

const OK = { status: 200, body: {} };
const kubectl = 'kubectl --context prod';

/** A ready cluster, except for `answers`. The first match counts. */
function aCluster(
  ...answers: Array<[RegExp, Awaited<ReturnType<ApiServerFetch>>]>
) {
  const asked: Array<{ method: string; path: string }> = [];
  const apiFetch: ApiServerFetch = async (method, path, body) => {
    asked.push({ method, path });
    const found = answers.find(([pattern]) =>
      pattern.test(`${method} ${path} ${JSON.stringify(body ?? '')}`),
    );
    if (found) return found[1];
    if (path.endsWith('/selfsubjectreviews'))
      return {
        status: 200,
        body: { status: { userInfo: { username: 'ann' } } },
      };
    if (path.endsWith('/selfsubjectaccessreviews'))
      return { status: 200, body: { status: { allowed: true } } };
    if (path === SCHEMA_PATH) return { status: 200, body: aServedSchema() };
    if (path.includes('/configmaps'))
      return { status: 200, body: { items: [{ data: { bucket: 'b' } }] } };
    if (path === '/apis/argoproj.io/v1alpha1')
      return { status: 200, body: { resources: [{ kind: 'Workflow' }] } };
    return OK;
  };
  return { asked, apiFetch };
}

const check = (cluster: { apiFetch: ApiServerFetch }, options = {}) =>
  checkCluster({
    apiFetch: cluster.apiFetch,
    kubectl,
    namespaces: ['team-a'],
    ...options,
  });

const denied = { status: 200, body: { status: { allowed: false } } };

describe('a cluster', () => {
  it('that has everything is ready, and its environment is known', async () => {
    expect(await check(aCluster())).toEqual({
      user: 'ann',
      namespaces: ['team-a'],
      environment: { bucket: 'b' },
      problems: [],
      notes: [],
    });
  });

  it('is never changed: all that is sent are questions and a dry run', async () => {
    const cluster = aCluster();
    await check(cluster);
    const writes = cluster.asked.filter(
      ({ method, path }) =>
        method !== 'GET' && !/selfsubject|\?dryRun=All$/.test(path),
    );
    expect(writes).toEqual([]);
  });

  it('without our resource is told how to get it', async () => {
    const { problems } = await check(
      aCluster([/^GET .*\/apis\/agent-workloads.io/, { status: 404 }]),
    );
    expect(problems).toEqual([
      {
        what: 'The CRDs are missing, or older than this backend. The cluster lacks AgentWorkload, AgentWorkloadSchedule.',
        cure: ['kubectl --context prod apply --server-side -k install'],
      },
    ]);
  });

  it.each([
    ['without Argo', { status: 404 }, /Argo Workflows is not installed/],
    [
      'with only Argo CD',
      { status: 200, body: { resources: [{ kind: 'Application' }] } },
      /Argo Workflows is not installed/,
    ],
    ['that fails to list its resources', { status: 503 }, /^Failed to check/],
  ])('%s is told so', async (_, answer, what) => {
    const { problems } = await check(
      aCluster([/^GET \/apis\/argoproj.io/, answer]),
    );
    expect(problems[0]?.what).toMatch(what);
  });

  it('names each right that is missing, and the binding that gives it', async () => {
    const { problems } = await check(
      aCluster(
        [
          /"verb":"update","group":"argoproj.io","resource":"workflows"/,
          denied,
        ],
        [/"verb":"get","group":"","resource":"namespaces"/, denied],
      ),
    );
    expect(problems).toEqual([
      {
        what: 'ann lacks permissions in the cluster: get namespaces.',
        cure: [
          'kubectl --context prod apply --server-side -k install',
          "kubectl --context prod create clusterrolebinding agent-workloads-portal-of-mine --clusterrole=agent-workloads-portal --user='ann'",
        ],
      },
      {
        what: 'ann lacks permissions in namespace team-a: update workflows.argoproj.io.',
        cure: [
          'kubectl --context prod apply --server-side -k install',
          "kubectl --context prod -n team-a create rolebinding agent-workloads-portal-of-mine --clusterrole=agent-workloads-portal-environment --user='ann'",
        ],
      },
    ]);
  });

  it('with an earlier install/ is told to update it', async () => {
    const { problems, namespaces } = await check(
      aCluster([/"verb":"list","group":"","resource":"pods"/, denied]),
      { namespaces: [] },
    );
    expect(namespaces).toEqual([]);
    expect(problems).toMatchObject([
      { what: 'ann lacks permissions in all namespaces: list pods.' },
    ]);
    expect(problems[0]?.cure[0]).toMatch(/apply --server-side -k install/);
  });

  it('that fails access reviews is not reported as ready, but can be used', async () => {
    const { problems, namespaces } = await check(
      aCluster([/selfsubjectaccessreviews/, { status: 429 }]),
      { namespaces: [] },
    );
    expect(namespaces).toEqual([]);
    expect(problems).toMatchObject([
      { what: expect.stringContaining('status 429'), isOptional: true },
    ]);
  });

  it('does not list rights of which none is there', async () => {
    const { problems } = await check(aCluster([/"resource":"leases"/, denied]));
    expect(problems[0]?.what).toBe(
      "ann has none of the backend's permissions in namespace agent-workloads-system.",
    );
  });

  it('that does not take the account for the portal says how to get one', async () => {
    const message = "ValidatingAdmissionPolicy 'agent-workloads-requester' …";
    const { problems } = await check(
      aCluster([/dryRun=All/, { status: 403, body: { message } }]),
    );
    expect(problems[0]?.what).toMatch(/ann can't write as the backend/);
    expect(problems[0]?.cure.join()).toMatch(/portal-kubeconfig\.sh/);
  });

  it('with unknown credentials is asked nothing else', async () => {
    const cluster = aCluster([/selfsubjectreviews/, { status: 401 }]);
    const { problems } = await check(cluster);
    expect(problems[0]?.what).toMatch(
      /does not accept the backend's credentials/,
    );
    expect(cluster.asked.length).toBe(1);
  });
});

describe('the namespaces', () => {
  it('are all of them where the account may', async () => {
    const { namespaces } = await check(aCluster(), { namespaces: [] });
    expect(namespaces).toEqual([]);
  });

  it('are that of the context where it may not', async () => {
    const everywhere = /"namespace":"","verb":"\w+","group":"argoproj.io"/;
    const { namespaces, problems } = await check(
      aCluster([everywhere, denied]),
      { namespaces: [], contextNamespace: 'team-b' },
    );
    expect(namespaces).toEqual(['team-b']);
    expect(problems).toEqual([]);
  });

  it('that are no environments yet are a note, no problem', async () => {
    const { problems, notes } = await check(
      aCluster([/configmaps\?/, { status: 200, body: { items: [] } }]),
    );
    expect(problems).toEqual([]);
    expect(notes[0]?.what).toMatch(/team-a is not an environment yet/);
  });
});
