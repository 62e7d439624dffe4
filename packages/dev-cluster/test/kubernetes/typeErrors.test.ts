import { describe, expect, it } from 'vitest';
import { describeErrors } from '../../src/kubernetes/fieldError';
import { builtInShape } from '../../src/kubernetes/schema/builtInShapes';
import { typeErrors } from '../../src/kubernetes/schema/typeErrors';
import { BUILT_IN_KINDS, KINDS, type ResourceKind } from '../../src/store';

const problemsOf = (kind: ResourceKind, value: unknown) =>
  describeErrors(typeErrors(builtInShape(kind) ?? {}, value));
const inPod = (pod: object) => ({ spec: { template: { spec: pod } } });

describe('the shape of a built-in kind', () => {
  it('is known for every kind, except those that have rules of their own', () => {
    const without = BUILT_IN_KINDS.filter(kind => !builtInShape(kind));
    expect(without.map(({ kind }) => kind)).toEqual([
      'CustomResourceDefinition',
      'Workflow',
      'WorkflowTemplate',
      'ClusterWorkflowTemplate',
      'CronWorkflow',
      'WorkflowTaskResult',
    ]);
  });

  it.each<[string, ResourceKind, object]>([
    [
      'numbers and texts as resources',
      KINDS.Deployment,
      inPod({
        containers: [
          { name: 'a', resources: { limits: { cpu: 1, memory: '1Gi' } } },
        ],
      }),
    ],
    [
      'times',
      KINDS.Lease,
      { spec: { renewTime: '2026-01-01T00:00:00.000000Z' } },
    ],
    [
      'what is null',
      KINDS.Deployment,
      { spec: { replicas: null }, status: {} },
    ],
    ['any label', KINDS.ConfigMap, { metadata: { labels: { 'a.io/b': 'c' } } }],
  ])('takes %s', (_, kind, value) => {
    expect(problemsOf(kind, value)).toBe('');
  });

  it.each<[string, ResourceKind, object, string]>([
    [
      'a map for a list',
      KINDS.Deployment,
      inPod({ containers: { name: 'a' } }),
      'spec.template.spec.containers: {"name":"a"} must be of type array',
    ],
    [
      'a text for a map',
      KINDS.ConfigMap,
      { data: 'a' },
      'data: "a" must be of type object',
    ],
    [
      'a text for a flag',
      KINDS.Deployment,
      inPod({ containers: [{ name: 'a', tty: 'yes' }] }),
      'spec.template.spec.containers[0].tty: "yes" must be of type boolean',
    ],
    [
      'a list for a number',
      KINDS.Deployment,
      { spec: { replicas: [1] } },
      'spec.replicas: [1] must be of type number',
    ],
    [
      'a map for a quantity',
      KINDS.ResourceQuota,
      { spec: { hard: { pods: {} } } },
      'spec.hard.pods: {} must be of type number or string',
    ],
  ])('says where there is %s', (_, kind, value, problem) => {
    expect(problemsOf(kind, value)).toBe(problem);
  });
});
