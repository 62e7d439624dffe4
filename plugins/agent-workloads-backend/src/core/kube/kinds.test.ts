import { namespacedKind, KINDS, buildResourcePath } from './kinds';

it('knows the plurals of Kubernetes', () => {
  const kinds = ['NetworkPolicy', 'PodDisruptionBudget', 'Service'];
  expect(kinds.map(kind => namespacedKind('v1', kind).plural)).toEqual([
    'networkpolicies',
    'poddisruptionbudgets',
    'services',
  ]);
});

describe('pathOf', () => {
  it('names an object', () => {
    expect(
      buildResourcePath(KINDS.workloads, { namespace: 'demo', name: 'a:b' }),
    ).toBe(
      '/apis/agent-workloads.io/v1alpha1/namespaces/demo/agentworkloads/a%3Ab',
    );
  });

  it.each(['.', '..', 'run/status', '%2e%2e'])(
    'refuses the name %s, which would lead elsewhere',
    name => {
      const refused = { statusCode: 400 };
      const at = (place: object) => () =>
        buildResourcePath(KINDS.workloads, place);
      expect(at({ namespace: 'demo', name })).toThrow(
        expect.objectContaining(refused),
      );
      expect(at({ namespace: name, name: 'run' })).toThrow(
        expect.objectContaining(refused),
      );
    },
  );
});
