import { aTemplate } from '../../../testUtils';
import { findOutdatedPipeline } from './findOutdatedPipeline';

const OUTDATED = [{ type: 'template' }];

it.each([
  ['no CA', { name: 'tmp', emptyDir: {} }, OUTDATED],
  [
    'a similar name',
    { name: 'cache', configMap: { name: 'agent-workloads-cache' } },
    OUTDATED,
  ],
  [
    'the CA',
    { name: 'ca', configMap: { name: 'agent-workloads-ca', optional: true } },
    [],
  ],
])(
  'tells by its volumes if a pipeline is outdated, with %s',
  (_, volume, reasons) => {
    const annotations = {
      'agent-workloads.io/platform-fields': '{"labels":{},"spec":{}}',
    };
    const spec = {
      templates: [{ name: 'propose' }, { name: 'act' }],
      volumes: [volume],
    };
    const pipeline = aTemplate({ metadata: { annotations }, spec });
    expect(findOutdatedPipeline(pipeline, {})).toEqual(reasons);
  },
);
