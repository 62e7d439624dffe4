import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  aConnectedNamespace,
  connectCluster,
  systemClock,
} from '../engine/backend';
import { SILENT } from '../engine/connect';
import type { NamespaceTarget } from './describeFoundNamespaces';

const PREFIX = `pattern-${Date.now().toString(36)}`;
const CONSENT = { [LABELS.connected]: 'true' };
const WAIT = { timeout: 30_000 };

/** How the portal connects and disconnects the namespaces of a pattern, on every implementation of the Kubernetes API. */
export function describePatterns(
  target: string,
  open: () => Promise<NamespaceTarget>,
): void {
  describe.each([
    [
      'by-label',
      { namespaceSelector: `${LABELS.environment}=true,run=${PREFIX}` },
    ],
    ['everywhere', {}],
  ])(`a pattern in ${target}, with environments %s`, (mode, scope) => {
    const prefix = `${PREFIX}-${mode}`;
    const made: string[] = [];
    let admin: NamespaceTarget['admin'];
    let store: ReturnType<typeof connectCluster>['store'];

    const post = (path: string, body: object) =>
      admin.request({ method: 'POST', path, body });
    const edit = (name: string, metadata: object) =>
      admin.request({
        method: 'PATCH',
        path: `/api/v1/namespaces/${name}`,
        contentType: 'application/merge-patch+json',
        body: { metadata },
      });
    const addTemplate = (namespace: string, name: string) =>
      post(
        `/apis/argoproj.io/v1alpha1/namespaces/${namespace}/workflowtemplates`,
        {
          apiVersion: 'argoproj.io/v1alpha1',
          kind: 'WorkflowTemplate',
          metadata: { name },
          spec: { templates: [{ name: 'wait', suspend: {} }] },
        },
      );
    async function make(suffix: string, labels: object): Promise<string> {
      const name = `${prefix}-${suffix}`;
      made.push(name);
      await post('/api/v1/namespaces', { metadata: { name, labels } });
      await addTemplate(name, 'first');
      return name;
    }
    const listTemplates = (namespace: string) =>
      store.templates
        .list()
        .filter(({ metadata }) => metadata.namespace === namespace)
        .map(({ metadata }) => metadata.name);

    beforeAll(async () => {
      const opened = await open();
      ({ admin } = opened);
      await make('early', CONSENT);
      await make('exact', {});
      ({ store } = connectCluster({
        cluster: { name: 'test', access: opened.access },
        namespaces: [],
        ...scope,
        connections: [aConnectedNamespace({ namespace: `${prefix}-exact` })],
        patterns: [
          {
            ...aConnectedNamespace({
              namespace: `${prefix}-*`,
              approvers: ['{owner}'],
            }),
            label: { key: LABELS.connected, value: 'true' },
            excludedNamespaces: [],
          },
        ],
        clusterTemplates: false,
        lease: { namespace: 'default', name: 'pattern-tests' },
        clock: systemClock,
        logger: SILENT,
      }));
      store.start();
    });

    afterAll(async () => {
      await store?.stop();
      for (const name of made)
        await admin.request({
          method: 'DELETE',
          path: `/api/v1/namespaces/${name}`,
        });
    });

    it('starts with the labelled namespaces, and prefers an exact entry', async () => {
      await expect.poll(() => store.templates.synced, WAIT).toBe(true);
      for (const suffix of ['early', 'exact'])
        expect(listTemplates(`${prefix}-${suffix}`)).toEqual(['first']);
      expect(store.connections.get(`${prefix}-exact`)?.pattern).toBeUndefined();
    });

    it('follows the label and the owner, also the second time', async () => {
      const name = await make('late', {});
      const expected = ['first'];
      const connectAndLeave = async (owner: string) => {
        expect(store.watches(name)).toBe(false);
        await edit(name, { labels: CONSENT });
        await expect
          .poll(() => store.templates.hasSynced(name), WAIT)
          .toBe(true);
        expect(listTemplates(name).sort()).toEqual(expected.sort());
        await edit(name, { annotations: { [ANNOTATIONS.owner]: owner } });
        await expect
          .poll(() => store.connections.get(name)?.approvers, WAIT)
          .toEqual([`group:default/${owner}`]);
        await edit(name, { labels: { [LABELS.connected]: null } });
        await expect.poll(() => listTemplates(name), WAIT).toEqual([]);
        await addTemplate(name, owner);
        expected.push(owner);
      };
      await connectAndLeave('payments');
      await connectAndLeave('finance');
    });

    it('never takes a matching name for an environment', async () => {
      const labels = { ...CONSENT, [LABELS.environment]: 'true', run: PREFIX };
      const name = await make('agents', labels);
      await post(`/api/v1/namespaces/${name}/configmaps`, {
        metadata: { name: 'agent-workloads-environment' },
      });
      const later = await make('later', CONSENT);
      await expect.poll(() => listTemplates(later), WAIT).toEqual(['first']);
      expect(store.getPatternStatus().environments).toEqual([name]);
      expect(store.watches(name)).toBe(false);
      expect(store.environments.list(name)).toEqual([]);
      expect(listTemplates(name)).toEqual([]);
    });
  });
}
