import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  UPGRADED_RELEASES,
  unpack,
  whyMissing,
} from '../../../scripts/compatibility/versions';
import { runPrepareJob } from '../engine/backend';
import { connect } from '../engine/connect';
import { eventually } from '../kubernetes/TestCluster';
import type { ProvisionedCluster } from './describeProvisioning';
import { openForms, type SharedServices } from './openForms';

/** A cluster in which the platform shares services. */
export interface LifeCluster extends Omit<ProvisionedCluster, 'authorizes'> {
  kubeconfig: string;
  shared: SharedServices;
  /** The address of a database that does not exist. */
  missingDatabase: string;
  /** Runs a command that the portal names. */
  run(command: string): Promise<void>;
}

const PATIENCE_MS = 60_000;
const NEW = 'a new environment';
/** These have today's template. Remove a release from here when the template changes. */
const UP_TO_DATE = [NEW];
const WITH_VULNERABLE_LITELLM = ['0a21568', 'c36184e4', '15110028'];
const MADE = { title: 'Market', owner: 'group:default/market' };
const SHARED = { s3: 'shared', postgres: 'shared' };

const PIPELINE = parse(`
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata: { name: refunds, labels: { agent-workloads.io/pipeline: 'true' } }
spec:
  entrypoint: refund
  templates:
    - name: refund
      container:
        image: registry.example/refund:1
        env: [{ name: TOKEN, valueFrom: { secretKeyRef: { name: crm-login, key: token } } }]
`);
const SCHEDULE = parse(`
apiVersion: agent-workloads.io/v1alpha1
kind: AgentWorkloadSchedule
metadata: { name: nightly }
spec:
  schedule: 0 3 * * *
  workloadTemplate:
    spec: { objective: Refund complaints, orchestration: { workflowTemplateRef: { name: refunds } } }
`);

/** Makes the environment as a released version did. */
function renderRelease(release: string, values: object, folder: string): void {
  const code = unpack(release);
  try {
    const file = join(code, 'values.json');
    writeFileSync(file, JSON.stringify(values));
    const script = join(code, 'scripts/render-environment.js');
    execFileSync(process.execPath, [script, file, folder]);
  } finally {
    rmSync(code, { recursive: true });
  }
}

/** `enforces`: whether the cluster starts services, and enforces quotas and roles. */
export function describeLife(
  title: string,
  { enforces }: { enforces: boolean },
  open: () => Promise<LifeCluster>,
): void {
  describe.each(WITH_VULNERABLE_LITELLM)(
    `LiteLLM of %s in ${title}`,
    release => {
      const missing = whyMissing(release);
      if (missing) {
        it.skip(`left out: git can't show ${release}. ${missing}`, () => {});
        return;
      }

      it('is flagged, and the form updates it with a new master key', async () => {
        const { admin, kubeconfig: path, objects, shared } = await open();
        const namespace = `litellm-${release}-${Date.now().toString(36)}`;
        const access = { kind: 'kubeconfig' as const, path };
        const { store } = connect({ access }, namespace);
        store.start();
        const forms = openForms({ namespace, objects, store, shared });
        const check = () =>
          eventually(
            'the check of LiteLLM',
            async () =>
              (await forms.read()).checks.find(({ what }) =>
                what.startsWith('LiteLLM'),
              ),
            PATIENCE_MS,
          );
        const secret = async (name: string) => {
          const { data } = await admin.request<{
            data: Record<string, string>;
          }>({
            path: `/api/v1/namespaces/${namespace}/secrets/${name}`,
          });
          return data;
        };
        try {
          const values = {
            ...shared.values,
            ...MADE,
            cluster: 'test',
            namespace,
            bucket: namespace,
            installLitellm: true,
            secrets: {
              ...(shared.values.secrets as object),
              litellm: 'generate',
              litellmUpstream: 'config:litellm',
            },
          };
          await forms.apply(folder => renderRelease(release, values, folder));
          expect((await check()).reason).toMatch(/CVE-2026-42271.*master key/);
          const stepsKey = await secret('agent-workloads-litellm');

          expect(await forms.submit({}, false)).toContain(
            'Deployment litellm configured',
          );
          // The old pod counts, and a cluster without a registry can't start the new one that replaces it.
          if (!enforces) expect((await check()).healthy).toBe(true);
          const { master_key } = await secret('agent-workloads-litellm-master');
          expect(master_key).toMatch(/^\S{40,}$/);
          expect(master_key).not.toBe(stepsKey.api_key);
          expect(await secret('agent-workloads-litellm')).toEqual(stepsKey);
        } finally {
          await forms.remove(false);
          await store.stop();
        }
      });
    },
  );

  for (const release of UPGRADED_RELEASES)
    it.skipIf(whyMissing(release))(
      `the form keeps the S3 server and network rules that a values file of ${release} left out, in ${title}`,
      async () => {
        const { kubeconfig: path, objects, shared } = await open();
        const namespace = `minio-${release}-${Date.now().toString(36)}`;
        const access = { kind: 'kubeconfig' as const, path };
        const { store } = connect({ access }, namespace);
        store.start();
        const forms = openForms({ namespace, objects, store, shared });
        const values = {
          ...shared.values,
          ...MADE,
          cluster: 'test',
          namespace,
          bucket: namespace,
          networkRules: undefined,
          installS3: true,
          secrets: { ...(shared.values.secrets as object), s3: 'generate' },
        };
        try {
          await forms.apply(folder => renderRelease(release, values, folder));
          const changes = await forms.submit({}, false);
          expect(changes.join()).not.toMatch(/versitygw|minio (?!configured)/);
          expect((await forms.read()).form).toMatchObject({
            answers: { s3: 'install', networkRules: 'legacy' },
            values: { s3Endpoint: `http://minio.${namespace}.svc:9000` },
          });
        } finally {
          await forms.remove(false);
          await store.stop();
        }
      },
    );

  describe.each([NEW, ...UPGRADED_RELEASES])(
    `the life of %s in ${title}`,
    beginning => {
      const isNew = beginning === NEW;
      const missing = isNew ? '' : whyMissing(beginning);
      if (missing) {
        it.skip(`left out: git can't show ${beginning}. ${missing}`, () => {});
        return;
      }

      const stamp = Date.now().toString(36);
      const namespace = `life-${isNew ? 'new' : beginning}-${stamp}`;
      const within = (api: string) => `/${api}/namespaces/${namespace}`;
      const core = within('api/v1');
      const roles = within('apis/rbac.authorization.k8s.io/v1');
      let cluster: LifeCluster;
      let admin: LifeCluster['admin'];
      let forms: ReturnType<typeof openForms>;
      let stop = async () => {};

      beforeAll(async () => {
        cluster = await open();
        const { kubeconfig: path, objects, shared } = cluster;
        admin = cluster.admin;
        const access = { kind: 'kubeconfig' as const, path };
        const { store } = connect({ access }, namespace);
        store.start();
        stop = () => store.stop();
        forms = openForms({ namespace, objects, store, shared });
      });
      afterAll(() => stop());

      const answers = async () => (await forms.read()).form?.answers;
      const create = (plural: string, body: { apiVersion: string }) =>
        admin.request({
          method: 'POST',
          path: `${within(`apis/${body.apiVersion}`)}/${plural}`,
          body,
        });
      const remove = (path: string) =>
        admin.request({ method: 'DELETE', path });
      const patch = (path: string, body: object) =>
        admin.request({
          method: 'PATCH',
          path,
          query: { fieldManager: 'kubectl-patch' },
          contentType: 'application/merge-patch+json',
          body,
        });
      const QUOTA = `${core}/resourcequotas/agent-workloads`;
      const patchQuota = (hard: object) => patch(QUOTA, { spec: { hard } });
      /** The objects of services that the environment installed. */
      const servicesLeft = async () => {
        const apps = within('apis/apps/v1');
        const lists = [
          `${apps}/deployments`,
          `${apps}/statefulsets`,
          `${core}/persistentvolumeclaims`,
        ].map(path => admin.request<{ items: object[] }>({ path }));
        return (await Promise.all(lists)).flatMap(({ items }) => items);
      };

      /** Waits until the portal says this of the environment. Without a text: until all is well. */
      async function untilSaid(text?: string): Promise<SetupLine | undefined> {
        let seen: SetupLine[] = [];
        const look = async () => {
          const { checks } = await forms.read();
          seen = checks.filter(({ healthy }) => !healthy);
          if (!text) return seen.length === 0 ? checks[0] : undefined;
          return seen.find(({ reason }) => reason?.includes(text));
        };
        return eventually(text ?? 'all is well', look, PATIENCE_MS).catch(
          error => {
            throw new Error(`${error.message}, but ${JSON.stringify(seen)}`);
          },
        );
      }

      /** Runs the commands that the portal gives for a problem, with real values. */
      async function repair(problem: string): Promise<void> {
        const { cure = [] } = (await untilSaid(problem)) ?? {};
        expect(cure).not.toEqual([]);
        const values: Record<string, string> = Object.assign(
          { token: 'any' },
          ...Object.values(cluster.shared.secrets),
        );
        for (const command of cure)
          await cluster.run(
            command.replace(/(\w+)=…/g, (_, key) => `${key}=${values[key]}`),
          );
        await untilSaid();
        // What people repair does not belong to a tool.
        expect((await forms.read()).form?.managers).toEqual([]);
      }

      const environment = 'ConfigMap agent-workloads-environment configured';

      it('begins with services of its own', async () => {
        const services = { browserless: 'shared', litellm: 'shared' };
        if (isNew) {
          const own = { s3: 'versitygw', postgres: 'install' };
          await forms.submit({ ...MADE, ...services, ...own }, enforces);
        } else {
          const { values: shared } = cluster.shared;
          const values = {
            ...shared,
            ...MADE,
            cluster: 'test',
            namespace,
            bucket: namespace,
            installPostgres: true,
            secrets: { ...(shared.secrets as object), postgres: 'generate' },
          };
          await forms.apply(folder => renderRelease(beginning, values, folder));
        }
        const before = await forms.read();
        expect(before.form?.answers).toMatchObject({ ...MADE, ...services });
        const isUpToDate = UP_TO_DATE.includes(beginning);
        expect(before.version).toBe(isUpToDate ? 'current' : 'older');

        // The form brings the template's version, and changes no answer.
        const touched = await forms.submit({}, enforces);
        const after = await forms.read();
        expect(after.form?.answers).toEqual(before.form?.answers);
        expect(after.version).toBe('current');
        // The release's script doesn't know which values are the platform's, so the form records that.
        if (isUpToDate) expect(touched).toEqual(isNew ? [] : [environment]);
        else expect(touched).not.toEqual([]);

        // A Job that ran again is still the one of the template.
        await runPrepareJob(cluster.objects, namespace);
        await create('workflowtemplates', PIPELINE);
        await create('agentworkloadschedules', SCHEDULE);
      });

      it.each([
        ['limit', { cpu: '20' }, ['ResourceQuota agent-workloads configured']],
        [
          'owner',
          { owner: 'group:default/prices' },
          [environment, 'WorkflowTemplate visual-analysis-template configured'],
        ],
        [
          'bucket',
          { bucket: `moved-${stamp}` },
          [
            environment,
            'ConfigMap artifact-repositories configured',
            'Job agent-workloads-prepare created',
            'Job agent-workloads-prepare pruned',
          ],
        ],
      ])(
        'gets another %s, and nothing else changes',
        async (_, change, all) => {
          const before = await answers();
          expect(await forms.submit(change, enforces)).toEqual(all);
          expect(await answers()).toEqual({ ...before, ...change });
        },
      );

      it('keeps what somebody changed with kubectl, and shows it', async () => {
        const before = await answers();
        await patchQuota({ pods: '50', 'services.nodeports': '3' });
        const annotations = {
          'agent-workloads.io/secrets-before-gate': 'crm-login',
        };
        const path = `${core}/configmaps/agent-workloads-environment`;
        await patch(path, { metadata: { annotations } });
        const change = { memory: '30Gi' };
        await forms.submit(change, enforces);
        expect(await admin.request({ path })).toMatchObject({
          metadata: { annotations },
        });
        expect(await admin.request({ path: QUOTA })).toMatchObject({
          spec: { hard: { 'services.nodeports': '3' } },
        });
        expect(await answers()).toEqual({
          ...before,
          pods: 50,
          readSecrets: ['crm-login'],
          ...change,
        });
      });

      it('moves to shared services, and keeps data until somebody wants to delete it', async () => {
        const { s3Size, postgresSize, ...before } = (await answers()) ?? {};
        await forms.submit(SHARED, enforces);
        expect(await answers()).toEqual({ ...before, ...SHARED });
        expect(await servicesLeft()).not.toEqual([]);
        expect((await forms.read()).dataServices).toContain('postgres');
        await forms.submit({ removeData: true }, enforces);
        const areGone = async () =>
          (await servicesLeft()).length === 0 || undefined;
        await eventually('the old services are gone', areGone, PATIENCE_MS);
      });

      it('says how to make the Secret that a pipeline lacks', () =>
        repair('The Secret crm-login does not exist'));

      it('says how to make a Secret again that somebody deleted', async () => {
        await remove(`${core}/secrets/agent-workloads-s3`);
        await repair('The Secret agent-workloads-s3 does not exist');
      });

      it('says how to add a key to that Secret, and the others stay', async () => {
        await patch(`${core}/secrets/agent-workloads-s3`, {
          data: { secretkey: null },
        });
        await repair('The Secret agent-workloads-s3 has no secretkey');
      });

      it('says that a network rule is gone, and the form makes it again', async () => {
        await remove(
          `${within('apis/networking.k8s.io/v1')}/networkpolicies/default-deny`,
        );
        await untilSaid('The NetworkPolicy default-deny does not exist');
        expect((await forms.read()).form?.missing).toEqual([
          'NetworkPolicy default-deny',
        ]);
        await forms.submit({}, enforces);
        await untilSaid();
      });

      it('reads a limit in the unit that Kubernetes chooses', async () => {
        await patchQuota({ pods: '1k' });
        expect(await answers()).toMatchObject({ pods: 1000 });
      });

      it('says why a database does not work, until somebody corrects its address', async () => {
        const wrong = {
          postgres: 'bring',
          postgresDsn: cluster.missingDatabase,
          postgresSecret: 'config:postgres',
        };
        await forms.submit(wrong, false);
        await untilSaid(
          'does not exist. Check postgres_dsn of the environment',
        );
        await forms.submit(SHARED, true);
        await untilSaid();
      });

      it.skipIf(enforces)(
        'says at once that it starts no services (only in the embedded cluster)',
        async () => {
          await expect(forms.submit({ opa: 'install' }, true)).rejects.toThrow(
            'the embedded cluster starts no services',
          );
          await forms.submit({ opa: 'portal' }, true);
        },
      );

      it.skipIf(!enforces)(
        'says how to change a quota without room (only where quotas are enforced)',
        async () => {
          await patchQuota({ pods: '0' });
          await repair('The quota agent-workloads has no room');
        },
      );

      it.skipIf(!enforces)(
        'says how to give a right that somebody took (only where roles are enforced)',
        async () => {
          await remove(`${roles}/rolebindings/agent-workloads-workflow`);
          await repair(
            'The RoleBinding agent-workloads-workflow does not exist',
          );
        },
      );

      it('is removed whole, and says before what ends', async () => {
        const { content } = await forms.read();
        expect(content?.schedules).toEqual(['nightly']);
        const plan = await forms.remove(true);
        expect(plan).toContain(`WorkflowTemplate ${namespace}/refunds`);
        await forms.remove(false);
        await expect(
          admin.request({ path: `/api/v1/namespaces/${namespace}` }),
        ).rejects.toMatchObject({ statusCode: 404 });
      });
    },
  );
}
