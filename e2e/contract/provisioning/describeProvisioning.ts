import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import {
  type ClusterObjects,
  createProvisioning,
  createRecords,
  findPipelineManager,
  KINDS,
  type KubeHttp,
  systemClock,
} from '../engine/backend';
import { SILENT } from '../engine/connect';
import { eventually } from '../kubernetes/TestCluster';
import {
  aBinding,
  aConfigMap,
  aDeployment,
  anEnvironment,
  aNamespace,
  aSecret,
  aTemplate,
  LABEL,
  type Manifest,
} from './environmentManifests';

/** A cluster with two accounts. */
export interface ProvisionedCluster {
  /** The objects, with the provisioner's rights. */
  objects: ClusterObjects;
  /** An administrator's client. */
  admin: Pick<KubeHttp, 'request'>;
  /** True if the cluster enforces roles. */
  authorizes: boolean;
}

const CONFIG = {
  namespaces: ['provisioning-*'],
  kinds: [],
  secrets: { s3: { accesskey: 'me', secretkey: 'hunter2' } },
  sharedServices: [],
};
const PETRA = { fieldManager: 'user:default/petra', mayGovern: () => true };
const RITA = { fieldManager: 'user:default/rita', mayGovern: () => false };
const FINALIZER = 'agent-workloads.io/archive';
const CRD = join(
  __dirname,
  '../../../plugins/agent-workloads-common/crds/agentworkloads.agent-workloads.io.yaml',
);
const run = Date.now().toString(36);
const labelSelector = Object.entries(LABEL)
  .map(pair => pair.join('='))
  .join(',');

const outcomesOf = ({
  objects,
}: {
  objects: Array<{ kind: string; name: string; outcome: string }>;
}) => objects.map(({ kind, name, outcome }) => `${kind} ${name} ${outcome}`);

/** What the portal does with its provisioner's account. */
export function describeProvisioning(
  title: string,
  open: () => Promise<ProvisionedCluster>,
): void {
  describe(`provisioning in ${title}`, () => {
    const namespace = `provisioning-${run}`;
    const foreign = `provisioning-foreign-${run}`;
    let cluster: ProvisionedCluster;

    const partsWith = (objects: ClusterObjects) =>
      createProvisioning({
        ...createRecords(),
        objects,
        config: CONFIG,
        clock: systemClock,
        logger: SILENT,
      });
    const provisioner = () => partsWith(cluster.objects).provisioner;
    const remover = () => partsWith(cluster.objects).remover;
    const apply = (...manifests: Manifest[]) =>
      provisioner().apply({ manifests, namespace }, PETRA);
    const core = (path: string) => `/api/v1/namespaces/${namespace}/${path}`;
    const secret = async (name: string) => {
      const { data } = await cluster.admin.request<{
        data: Record<string, string>;
      }>({ path: core(`secrets/${name}`) });
      return Object.fromEntries(
        Object.entries(data ?? {}).map(([key, value]) => [
          key,
          Buffer.from(value, 'base64').toString(),
        ]),
      );
    };
    const exists = async (path: string) => {
      try {
        await cluster.admin.request({ path });
        return true;
      } catch {
        return false;
      }
    };

    beforeAll(async () => {
      cluster = await open();
      const body = parse(readFileSync(CRD, 'utf8'));
      const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
      if (!(await exists(`${path}/${body.metadata.name}`)))
        await cluster.admin.request({ method: 'POST', path, body });
      await cluster.admin.request({
        method: 'POST',
        path: '/api/v1/namespaces',
        body: { metadata: { name: foreign } },
      });
    });

    afterAll(async () => {
      for (const name of [namespace, foreign]) {
        const path = `/api/v1/namespaces/${name}`;
        if (await exists(path))
          await cluster.admin.request({ method: 'DELETE', path });
      }
    });

    it('plans a new environment: what can be judged is, the rest says why not', async () => {
      const { complete, objects } = await provisioner().plan(
        {
          manifests: anEnvironment(namespace),
          namespace,
        },
        PETRA,
      );
      expect(complete).toBe(true);
      expect(objects.map(({ outcome }) => outcome)).toEqual(
        objects.map(() => 'created'),
      );
      expect(objects[0]).toEqual({
        apiVersion: 'v1',
        kind: 'Namespace',
        name: namespace,
        outcome: 'created',
      });
      expect(objects[1]?.message).toContain(
        `the namespace ${namespace} does not exist yet`,
      );
      expect(await exists(`/api/v1/namespaces/${namespace}`)).toBe(false);
    });

    it('applies it in the order of kinds, and again without a change', async () => {
      const first = await apply(...anEnvironment(namespace));
      expect(outcomesOf(first)).toEqual([
        `Namespace ${namespace} created`,
        'RoleBinding agent-workloads-provisioner created',
        'ResourceQuota bounds created',
        'Secret generated created',
        'Secret shared created',
        'ConfigMap agent-workloads-environment created',
        'Deployment service created',
        'WorkflowTemplate pipeline created',
      ]);
      expect(first.complete).toBe(true);
      const values = await secret('generated');

      const again = await apply(...anEnvironment(namespace));
      expect(new Set(again.objects.map(({ outcome }) => outcome))).toEqual(
        new Set(['unchanged']),
      );
      expect(await secret('generated')).toEqual(values);
    });

    it('fills Secrets, never changes a value, and never tells one', async () => {
      expect(await secret('shared')).toEqual(CONFIG.secrets.s3);
      const before = await secret('generated');
      expect(before.password).toMatch(/^[A-Za-z0-9]{32}$/);

      const more = aSecret('generated', 'generate', 'username,password,token');
      const planned = await provisioner().plan(
        {
          manifests: [more],
          namespace,
        },
        PETRA,
      );
      expect(outcomesOf(planned)).toEqual(['Secret generated configured']);
      expect(await secret('generated')).toEqual(before);

      const result = await apply(more);
      const after = await secret('generated');
      expect(after).toEqual({ ...before, token: expect.any(String) });
      for (const value of Object.values(after))
        expect(JSON.stringify([planned, result])).not.toContain(value);
    });

    it('tells a change before it makes it', async () => {
      const changed = aConfigMap('agent-workloads-environment', {
        bucket: 'other',
      });
      const manifests = [changed, aConfigMap('new', { a: 'b' })];
      const expected = [
        'ConfigMap agent-workloads-environment configured',
        'ConfigMap new created',
      ];
      const plan = await provisioner().plan({ manifests, namespace }, PETRA);
      expect(outcomesOf(plan)).toEqual(expected);
      expect(await exists(core('configmaps/new'))).toBe(false);
      expect(outcomesOf(await apply(...manifests))).toEqual(expected);
    });

    it('takes nothing by force, and applies nothing else when one field belongs to others', async () => {
      await cluster.admin.request({
        method: 'PATCH',
        path: core('configmaps/agent-workloads-environment'),
        query: { fieldManager: 'gitops', force: 'true' },
        contentType: 'application/apply-patch+yaml',
        body: {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'agent-workloads-environment' },
          data: { bucket: 'theirs' },
        },
      });
      const result = await apply(
        aSecret('late', 'generate', 'a'),
        aConfigMap('agent-workloads-environment', { bucket: 'mine' }),
      );
      expect(result.complete).toBe(false);
      expect(outcomesOf(result)).toEqual([
        'Secret late skipped',
        'ConfigMap agent-workloads-environment failed',
      ]);
      expect(result.objects[1]?.conflicts).toEqual([
        { field: '.data.bucket', manager: 'gitops' },
      ]);
      expect(await exists(core('secrets/late'))).toBe(false);
    });

    it('prunes what it applied with a label and is asked for no more, and nothing of others', async () => {
      await cluster.admin.request({
        method: 'POST',
        path: core('configmaps'),
        body: aConfigMap('foreign', {}),
      });
      const manifests = [aDeployment('service'), aTemplate('pipeline')];
      const prune = { labelSelector };
      const request = { manifests, namespace, prune };
      const plan = await provisioner().plan(request, PETRA);
      expect(outcomesOf(plan)).toContain('ConfigMap new pruned');
      expect(await exists(core('configmaps/new'))).toBe(true);

      const result = await provisioner().apply(request, PETRA);
      expect(result.complete).toBe(true);
      expect(outcomesOf(result)).toContain('ConfigMap new pruned');
      expect(await exists(core('configmaps/new'))).toBe(false);
      expect(await exists(core('configmaps/foreign'))).toBe(true);
    });

    it('replaces what people edited only if the author saw it, and never what a tool applies', async () => {
      const limits = (pods: string): Manifest => ({
        apiVersion: 'v1',
        kind: 'ResourceQuota',
        metadata: { name: 'edited', labels: LABEL },
        spec: { hard: { pods } },
      });
      await apply(limits('10'));
      const edit = (fieldManager: string) =>
        cluster.admin.request({
          method: 'PATCH',
          path: core('resourcequotas/edited'),
          query: { fieldManager },
          contentType: 'application/merge-patch+json',
          body: { spec: { hard: { pods: '12' } } },
        });
      const request = { manifests: [limits('20')], namespace };
      await edit('kubectl-patch');
      expect((await provisioner().apply(request, PETRA)).complete).toBe(false);
      const seen = { ...request, replaceEdits: true };
      const result = await provisioner().apply(seen, PETRA);
      expect(outcomesOf(result)).toEqual(['ResourceQuota edited configured']);
      await edit('argocd-controller');
      expect((await provisioner().apply(seen, PETRA)).complete).toBe(false);
    });

    it('lets only one of two authors make an environment', async () => {
      const name = 'agent-workloads-environment';
      const path = core(`configmaps/${name}`);
      if (await exists(path))
        await cluster.admin.request({ method: 'DELETE', path });
      // Both must have looked before one of them creates. Who looks later only changes what is there.
      const waiting: Array<() => void> = [];
      const { objects } = cluster;
      const create = objects.create.bind(objects);
      const held = vi
        .spyOn(objects, 'create')
        .mockImplementation(async (...input) => {
          await new Promise<void>(goOn => {
            if (waiting.push(goOn) === 2) waiting.forEach(each => each());
          });
          return create(...input);
        });
      const both = await Promise.all(
        ['north', 'south'].map(bucket => apply(aConfigMap(name, { bucket }))),
      ).finally(() => held.mockRestore());
      expect(both.filter(({ complete }) => complete)).toHaveLength(1);
    });

    it('removes the volumes of a service that goes only if the author wants it', async () => {
      const service = (name: string): Manifest => ({
        ...aDeployment(name),
        kind: 'StatefulSet',
        metadata: { name, labels: { 'provisioning-test': 'volumes' } },
        spec: {
          ...(aDeployment(name).spec as object),
          serviceName: name,
          volumeClaimTemplates: [
            {
              metadata: { name: 'data' },
              spec: {
                accessModes: ['ReadWriteOnce'],
                resources: { requests: { storage: '1Gi' } },
              },
            },
          ],
        },
      });
      const claim = (name: string) =>
        cluster.admin.request({
          method: 'POST',
          path: core('persistentvolumeclaims'),
          body: {
            apiVersion: 'v1',
            kind: 'PersistentVolumeClaim',
            metadata: { name },
            spec: {
              accessModes: ['ReadWriteOnce'],
              resources: { requests: { storage: '1Gi' } },
            },
          },
        });
      const goes = (data: 'keep' | 'delete') =>
        provisioner().apply(
          {
            manifests: [aConfigMap('stays', {})],
            namespace,
            prune: { labelSelector: 'provisioning-test=volumes', data },
          },
          PETRA,
        );
      await claim('data-store-0');
      await claim('data-store-front-0');
      const settings = { labels: { 'provisioning-test': 'volumes' } };
      await apply(service('store'), {
        ...aConfigMap('store', {}),
        metadata: { name: 'store', ...settings },
      });
      expect(outcomesOf(await goes('keep'))).toEqual([
        'ConfigMap stays created',
      ]);
      expect(await exists(core('persistentvolumeclaims/data-store-0'))).toBe(
        true,
      );
      expect(outcomesOf(await goes('delete'))).toEqual([
        'ConfigMap stays unchanged',
        'StatefulSet store pruned',
        'ConfigMap store pruned',
      ]);
      // A real cluster removes a claim a moment after the last pod.
      await eventually('the volume is gone', async () =>
        (await exists(core('persistentvolumeclaims/data-store-0')))
          ? undefined
          : true,
      );
      expect(
        await exists(core('persistentvolumeclaims/data-store-front-0')),
      ).toBe(true);
    });

    it('prunes nothing but pipelines for whoever applies nothing else', async () => {
      await apply(aConfigMap('kept', {}), aTemplate('old'));
      const result = await provisioner().apply(
        {
          manifests: [aTemplate('pipeline')],
          namespace,
          prune: { labelSelector },
        },
        PETRA,
      );
      expect(outcomesOf(result)).toEqual([
        'WorkflowTemplate pipeline unchanged',
        'WorkflowTemplate old pruned',
      ]);
      expect(await exists(core('configmaps/kept'))).toBe(true);
    });

    it('keeps a pipeline from other people, and its gates from whoever made it', async () => {
      const other = (name: string): Manifest => ({
        ...aTemplate(name),
        spec: { entrypoint: 'go', templates: [{ name: 'go', suspend: {} }] },
      });
      await apply(aTemplate('petras'));
      const applyAsRita = async (manifest: Manifest) => {
        const request = { manifests: [manifest], namespace };
        const { objects } = await provisioner().apply(request, RITA);
        return objects[0];
      };
      const theirs = await applyAsRita(other('petras'));
      expect(theirs?.conflicts).toContainEqual({
        field: '.spec.templates',
        manager: PETRA.fieldManager,
      });

      expect((await applyAsRita(aTemplate('ritas')))?.outcome).toBe('created');
      const own = await applyAsRita(other('ritas'));
      expect(own?.outcome).toBe('failed');
      expect(own?.message).toContain('Only administrators');
    });

    describe('a pipeline of a team', () => {
      const OWNER = 'agent-workloads.io/owner';
      const stranger = { ...RITA, fieldManager: 'user:default/adam' };
      const member = { ...stranger, isOwner: () => true };
      const change = async (
        by: typeof RITA,
        annotations: Record<string, string>,
        name = 'teams',
      ) => {
        const metadata = {
          name,
          annotations: { [OWNER]: 'research', ...annotations },
        };
        const manifests = [{ ...aTemplate(name), metadata }];
        return (await provisioner().apply({ manifests, namespace }, by))
          .objects[0];
      };

      it('is changed in turn by its author, a member and a governor, who can all remove fields', async () => {
        await change(RITA, { note: 'first' });
        for (const by of [member, PETRA, RITA]) {
          expect((await change(by, {}))?.outcome).toBe('configured');
          expect((await change(by, { note: by.fieldManager }))?.outcome).toBe(
            'configured',
          );
        }
      });

      it('gives others no share, neither for a copy nor for an addition', async () => {
        await change(RITA, {});
        expect((await change(stranger, {}))?.outcome).toBe('unchanged');
        expect((await change(stranger, { note: 'added' }))?.message).toContain(
          'Only its author',
        );
      });

      it('leaves its owner and its floor to governors, and warns an author who hands it over', async () => {
        for (const key of [OWNER, 'agent-workloads.io/approval-floor'])
          expect(
            await change(member, { [key]: '{"mode":"Manual"}' }),
          ).toMatchObject({
            outcome: 'failed',
            message: expect.stringContaining('Only administrators'),
          });
        expect(await change(RITA, { [OWNER]: 'sales' })).toMatchObject({
          outcome: 'configured',
          message: expect.stringContaining('Warning: This changes its owner'),
        });
      });

      it.each(['governor', 'kubectl'])(
        'is no longer its author’s after a handover by %s',
        async name => {
          const sales = { [OWNER]: 'sales' };
          await change(RITA, {}, name);
          if (name === 'governor') await change(PETRA, sales, name);
          else
            await cluster.objects.merge(
              KINDS.templates,
              { namespace, name },
              { metadata: { annotations: sales } },
              { fieldManager: 'kubectl-annotate' },
            );
          // The new team's changes don't bring the author back.
          for (const note of ['first', 'second']) {
            expect(
              (await change(RITA, { ...sales, note }, name))?.message,
            ).toContain('handed over');
            expect(
              (await change(member, { ...sales, note }, name))?.outcome,
            ).toBe('configured');
          }
          const inBothTeams = { ...member, ...RITA };
          expect((await change(inBothTeams, {}, name))?.outcome).toBe('failed');
        },
      );

      it('stays protected if a GitOps tool applied it', async () => {
        await change(
          { ...PETRA, fieldManager: 'argocd-controller' },
          { note: 'git' },
          'synced',
        );
        for (const by of [member, PETRA])
          expect(
            (await change(by, { note: 'portal' }, 'synced'))?.conflicts,
          ).toMatchObject([{ manager: 'argocd-controller' }]);
        expect(await change(member, { added: 'x' }, 'synced')).toMatchObject({
          outcome: 'failed',
          message: expect.stringContaining('managed by argocd-controller'),
        });
      });
    });

    it('may remove a pipeline that it applied, but not a later one of that name', async () => {
      const { objects } = cluster;
      const ref = { namespace, name: 'removed' };
      const read = () => objects.read(KINDS.templates, ref);
      await apply(aTemplate(ref.name));
      const first = await read();
      if (!first) throw new Error("The pipeline wasn't created");
      expect(findPipelineManager(first)).toBeUndefined();
      await objects.remove(KINDS.templates, ref, first.metadata.uid);
      expect(await read()).toBeUndefined();

      await apply(aTemplate(ref.name));
      await objects.remove(KINDS.templates, ref, first.metadata.uid);
      expect(await read()).toBeDefined();
    });

    it('says how far objects are', async () => {
      const key = (kind: string, name: string, apiVersion = 'v1') => ({
        apiVersion,
        kind,
        namespace,
        name,
      });
      const states = await provisioner().status([
        { apiVersion: 'v1', kind: 'Namespace', name: namespace },
        key('ConfigMap', 'none'),
        key('WorkflowTemplate', 'pipeline', 'argoproj.io/v1alpha1'),
      ]);
      expect(states.map(({ name, state }) => `${name} ${state}`)).toEqual([
        `${namespace} Ready`,
        'none Missing',
        'pipeline Ready',
      ]);
    });

    it('refuses what is out of bounds before it asks the cluster', async () => {
      const request = provisioner().apply(
        {
          manifests: [aConfigMap('a', {})],
          namespace: 'kube-system',
        },
        PETRA,
      );
      await expect(request).rejects.toMatchObject({
        name: 'NotAllowedError',
        message: expect.stringContaining(
          'manifests[0].metadata.namespace: templates may not use',
        ),
      });
      const unserved = partsWith({
        ...bound(cluster.objects),
        discoverKind: async () => undefined,
      }).provisioner.apply({ manifests: [aTemplate('a')], namespace }, PETRA);
      await expect(unserved).rejects.toMatchObject({
        name: 'InputError',
        message: expect.stringContaining(
          'does not have the kind WorkflowTemplate',
        ),
      });
    });

    it('says what was applied when the cluster goes away half-way, and finishes when asked again', async () => {
      const away = partsWith({
        ...bound(cluster.objects),
        apply: async (kind, manifest, options) => {
          if (kind.kind === 'Deployment' && !options.dryRun)
            throw Object.assign(new Error('it does not answer'), {
              name: 'ServiceUnavailableError',
            });
          return cluster.objects.apply(kind, manifest, options);
        },
      }).provisioner;
      const manifests = [
        aConfigMap('half', {}),
        aDeployment('half'),
        aTemplate('half'),
      ];
      const half = await away.apply({ manifests, namespace }, PETRA);
      expect(half.complete).toBe(false);
      expect(outcomesOf(half)).toEqual([
        'ConfigMap half created',
        'Deployment half failed',
        'WorkflowTemplate half skipped',
      ]);
      expect(half.objects[1]?.message).toMatch(/Try again/);

      expect(outcomesOf(await apply(...manifests))).toEqual([
        'ConfigMap half unchanged',
        'Deployment half created',
        'WorkflowTemplate half created',
      ]);
    });

    it('removes no namespace that is not an environment', async () => {
      await expect(
        remover().remove(foreign, { dryRun: false }),
      ).rejects.toMatchObject({
        name: 'ConflictError',
        message: expect.stringMatching(/is not an environment/),
      });
      await expect(
        remover().remove('kube-system', { dryRun: false }),
      ).rejects.toMatchObject({ name: 'NotAllowedError' });
      expect(await exists(`/api/v1/namespaces/${foreign}`)).toBe(true);
    });

    it('removes an environment when its runs are archived, and says so again and again', async () => {
      await apply(aConfigMap('agent-workloads-environment', {}));
      const workloads = `/apis/agent-workloads.io/v1alpha1/namespaces/${namespace}/agentworkloads`;
      await cluster.admin.request({
        method: 'POST',
        path: workloads,
        body: {
          apiVersion: 'agent-workloads.io/v1alpha1',
          kind: 'AgentWorkload',
          metadata: { name: 'held', finalizers: [FINALIZER] },
          spec: {
            objective: 'Compare the prices',
            orchestration: { workflowTemplateRef: { name: 'pipeline' } },
          },
        },
      });

      const waiting = await remover().remove(namespace, { dryRun: false });
      expect(waiting.state).toBe('Removing');
      expect(waiting.remaining).toMatchObject([
        { kind: 'AgentWorkload', name: 'held' },
      ]);
      const { metadata } = await cluster.admin.request<{
        metadata: { annotations: Record<string, string> };
      }>({ path: core('configmaps/agent-workloads-environment') });
      expect(metadata.annotations).toHaveProperty([
        'agent-workloads.io/removing',
      ]);
      expect(await exists(core('resourcequotas/agent-workloads-removal'))).toBe(
        true,
      );
      // Another replica, or the same one after a crash, gets the same result.
      const again = await remover().remove(namespace, { dryRun: false });
      expect(again).toMatchObject({ state: 'Removing' });

      // Somebody cancels the removal and applies the environment again. Then the removal continues.
      const reopened = await apply(
        aConfigMap('agent-workloads-environment', {}),
      );
      expect(reopened).toMatchObject({ complete: true });
      expect(await exists(core('resourcequotas/agent-workloads-removal'))).toBe(
        false,
      );
      const mark = await cluster.admin.request<{
        metadata: { annotations?: Record<string, string> };
      }>({ path: core('configmaps/agent-workloads-environment') });
      expect(mark.metadata.annotations ?? {}).not.toHaveProperty([
        'agent-workloads.io/removing',
      ]);

      await cluster.admin.request({
        method: 'PATCH',
        path: `${workloads}/held`,
        contentType: 'application/merge-patch+json',
        body: { metadata: { finalizers: null } },
      });
      await eventually(
        'the environment is gone',
        async () => {
          const { state } = await remover().remove(namespace, {
            dryRun: false,
          });
          return state === 'Removed' || undefined;
        },
        60_000,
      );
      expect(await exists(`/api/v1/namespaces/${namespace}`)).toBe(false);
      await expect(
        remover().remove(namespace, { dryRun: false }),
      ).resolves.toEqual({ state: 'Removed', remaining: [] });
    });

    it('tells a missing role before it makes anything', async ({ skip }) => {
      if (!cluster.authorizes) skip();
      const lost = partsWith({
        ...bound(cluster.objects),
        read: async (kind, at) =>
          kind.kind === 'ClusterRole'
            ? undefined
            : cluster.objects.read(kind, at),
      }).provisioner;
      await expect(
        lost.apply(
          { manifests: [aNamespace(namespace), aBinding()], namespace },
          PETRA,
        ),
      ).rejects.toMatchObject({
        name: 'InputError',
        message: expect.stringMatching(/must apply install\/ first/),
      });
      expect(await exists(`/api/v1/namespaces/${namespace}`)).toBe(false);
    });
  });
}

/** Copies the methods to a plain object, so that tests can replace single methods. */
function bound(objects: ClusterObjects): ClusterObjects {
  return {
    discoverKind: type => objects.discoverKind(type),
    read: (kind, at) => objects.read(kind, at),
    list: (kind, at) => objects.list(kind, at),
    apply: (kind, manifest, options) => objects.apply(kind, manifest, options),
    create: (kind, manifest, options) =>
      objects.create(kind, manifest, options),
    merge: (kind, at, patch, options) =>
      objects.merge(kind, at, patch, options),
    remove: (kind, at, uid) => objects.remove(kind, at, uid),
    checkAccess: what => objects.checkAccess(what),
  };
}
