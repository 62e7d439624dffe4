import type { TemplateEntry } from '../../core/domain/pipeline/connected/listedTemplates';
import { aTemplate, InMemoryClusterStore } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { checkListedTemplates } from './checkListedTemplates';

function check(templates: TemplateEntry[], problem?: string) {
  const store = new InMemoryClusterStore();
  const connection = aConnectedNamespace({ templates });
  store.connections.set('demo', connection);
  store.connectedClusterTemplates.problem = problem;
  for (const name of ['shop', 'cart'])
    store.put({
      ...aTemplate({ metadata: { name: `deploy-${name}` } }),
      spec: {
        entrypoint: 'main',
        arguments: { parameters: [{ name, value: '' }] },
        templates: [{ name: 'main', suspend: {} }],
      },
    });
  return checkListedTemplates({ store, connection, user: 'portal' });
}

it('warns about a pattern or parameter that no template matches', async () => {
  expect(
    await check([
      { name: 'deploy-*', parameters: ['shop', 'typo'] },
      { name: 'backup-*', parameters: [] },
    ]),
  ).toMatchObject([
    { warning: true, reason: expect.stringContaining('parameter typo') },
    { warning: true, what: 'Template backup-*' },
  ]);
});

it('accepts a pattern that only restricts who launches', async () => {
  expect(
    await check([
      { name: 'deploy-*', parameters: [] },
      { name: '*-shop', parameters: [], launchers: ['group:default/shop'] },
    ]),
  ).toEqual([]);
});

it('names the missing role, and not a missing ClusterWorkflowTemplate', async () => {
  const entry = { name: 'shared', clusterScope: true, parameters: [] };
  expect(await check([entry], 'forbidden')).toMatchObject([
    {
      healthy: false,
      cure: [
        expect.stringContaining("portal-cluster-templates --user='portal'"),
      ],
    },
  ]);
});
