import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { aTemplate } from '../../../testUtils';
import { CatalogTemplates, describeMissingTemplate } from '../CatalogTemplates';
import { findOutdatedPipeline } from './findOutdatedPipeline';

const OUTDATED = [{ type: 'template' }];

it('calls a generated pipeline without a record outdated', () => {
  const annotations = {
    'agent-workloads.io/platform-fields': '{"labels":{},"spec":{}}',
  };
  const spec = { templates: [{ name: 'propose' }, { name: 'act' }] };
  const pipeline = aTemplate({ metadata: { annotations }, spec });
  expect(findOutdatedPipeline(pipeline, {}, new CatalogTemplates())).toEqual(
    OUTDATED,
  );
});

const OURS = 'template:default/ours';
const actions = ['agent-workload:pipeline:values'];
const MISSING = [{ type: 'template', name: OURS }];

it.each([
  ['has the same version', { version: '1', actions }, []],
  ['has another version', { version: '2', actions }, OUTDATED],
  ['has no version', { actions }, OUTDATED],
  ['is gone', undefined, MISSING],
  ['writes no pipelines', { version: '1', actions: ['debug:log'] }, MISSING],
])('compares with the recorded template, which %s', (_, found, reasons) => {
  const annotations = {
    'agent-workloads.io/template': OURS,
    'agent-workloads.io/template-version': '1',
    'agent-workloads.io/template-digests': '00000000',
  };
  const pipeline = aTemplate({ metadata: { annotations } });
  const templates = new CatalogTemplates(found && [[OURS, found]]);
  expect(findOutdatedPipeline(pipeline, {}, templates)).toEqual(reasons);
});

it("doesn't call a template missing while the catalog is unavailable", async () => {
  const catalog = catalogServiceMock.mock();
  catalog.getEntitiesByRefs.mockRejectedValue(new Error('Bad Gateway'));
  const templates = await CatalogTemplates.read(
    { catalog, auth: mockServices.auth(), logger: mockServices.logger.mock() },
    [OURS],
  );
  const annotations = {
    'agent-workloads.io/template': OURS,
    'agent-workloads.io/template-digests': '00000000',
  };
  const pipeline = aTemplate({ metadata: { annotations } });
  expect(
    findOutdatedPipeline(pipeline, {}, templates).flatMap(
      describeMissingTemplate,
    ),
  ).toEqual([expect.stringContaining("The catalog doesn't answer")]);
});
