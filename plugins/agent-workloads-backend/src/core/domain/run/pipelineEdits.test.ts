import { aTemplate, aWorkflow } from '../../../testUtils';
import { hasPipelineChanged } from './pipelineEdits';
import {
  computeSharedFieldsDigest,
  SHARED_FIELDS_ANNOTATION,
} from '../pipeline/sharedFields';
import { compactForCache } from '../../kube/compactForCache';

it.each([
  ['an image', '{{workflow.parameters.agent_image}}', 'agent:2', true],
  ['a removed field', ',"retryStrategy":{"limit":"2"}', '', true],
  ['a fixed parameter', '"runs"', '"other"', true],
  ['a field of the run', '"entrypoint"', '"onExit":"dom","entrypoint"', true],
  ['a default that users can set', '"60"', '"5"', false],
  [
    'a step’s title',
    '"suspend":{}',
    '"suspend":{},"annotations":{"agent-workloads.io/title":"Review"}',
    false,
  ],
  [
    'what Argo stores differently',
    '"limit":"2"}',
    '"limit":2},"daemon":false',
    false,
  ],
])('judges a change of %s', (_, before, after, expected) => {
  const pipeline = JSON.parse(
    JSON.stringify(aTemplate()).replace(before, after),
  );
  expect(pipeline).not.toEqual(aTemplate());
  expect(hasPipelineChanged(aWorkflow('waiting'), () => pipeline)).toBe(
    expected,
  );
});

it.each([
  ['agent:1', false],
  ['agent:2', true],
])('compares %s in a referenced template', (image, expected) => {
  const step = { name: 'act', container: { image: 'agent:1' } };
  const storedTemplates = { 'namespaced/library/act': step };
  const run = aWorkflow('waiting', { status: { storedTemplates } });
  const library = aTemplate({
    spec: { templates: [{ ...step, container: { image } }] },
  });
  expect(
    hasPipelineChanged(run, name =>
      name === 'library' ? library : aTemplate(),
    ),
  ).toBe(expected);
});

it.each([
  [{ onExit: 'dom' }, true],
  [{}, false],
])('notices the removal of %j', (spec, expected) => {
  const annotations = {
    [SHARED_FIELDS_ANNOTATION]: computeSharedFieldsDigest(aTemplate({ spec })),
  };
  const run = aWorkflow('waiting', { metadata: { annotations } });
  expect(hasPipelineChanged(run, () => aTemplate())).toBe(expected);
});

describe.each(['WorkflowTemplate', 'ClusterWorkflowTemplate'] as const)(
  'a cached %s',
  kind => {
    const [BEFORE, AFTER] = ['2020-01-01T00:00:00Z', '2040-01-01T00:00:00Z'];
    const aWritten = (times: Array<string | undefined>, spec: object = {}) =>
      compactForCache({
        ...aTemplate({ spec }),
        kind,
        metadata: {
          ...aTemplate().metadata,
          generation: 2,
          managedFields: times.map(time => ({ manager: 'kubectl', time })),
        },
      });

    it.each([
      [[BEFORE], false],
      [[BEFORE, AFTER], true],
      [[BEFORE, undefined], true],
      [[], true],
    ])(
      'with a field that Argo ignores, and written at %j, counts as changed: %s',
      (times, expected) => {
        const pipeline = aWritten(times, { ttlSecondsAfterFinished: 300 });
        expect(hasPipelineChanged(aWorkflow('waiting'), () => pipeline)).toBe(
          expected,
        );
      },
    );

    it('counts as changed after a removal, which leaves no time', () => {
      const digest = computeSharedFieldsDigest(
        aTemplate({ spec: { onExit: 'dom' } }),
      );
      const run = aWorkflow('waiting', {
        metadata: { annotations: { [SHARED_FIELDS_ANNOTATION]: digest } },
      });
      expect(hasPipelineChanged(run, () => aWritten([BEFORE]))).toBe(true);
    });
  },
);
