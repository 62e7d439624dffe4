import {
  type AgentWorkloadsApi,
  ApiError,
  type ManifestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anEnvironment } from '../../dev/examples';
import {
  checkNamespace,
  getNamespaceNameProblem,
  suggestNamespace,
} from './checkNamespace';

const { cluster, namespace, owner } = anEnvironment();
const planned =
  (outcome: ManifestResult['objects'][number]['outcome'], message?: string) =>
  async (): Promise<ManifestResult> => ({
    complete: outcome !== 'failed',
    objects: [
      { apiVersion: 'v1', kind: 'Namespace', name: 'x', outcome, message },
    ],
  });
const check = (
  place: {
    namespace: string;
    owner?: string;
    basis?: string;
    delivery?: string;
  },
  planManifests: AgentWorkloadsApi['planManifests'] = planned('created'),
) =>
  checkNamespace(
    {
      listEnvironments: async () => ({
        items: [anEnvironment()],
        incomplete: [],
      }),
      planManifests,
    },
    { cluster, ...place },
  );

const failing = (status: number) => async () => {
  throw new ApiError(status, 'manifests[0].metadata.name: You may not.');
};

it.each([
  ['team-prices', undefined],
  ['Team', 'notALabel'],
  ['-a', 'notALabel'],
  ['a'.repeat(64), 'tooLong'],
  ['kube-system', 'reserved'],
])('finds out what is wrong with “%s”', (name, problem) => {
  expect(getNamespaceNameProblem(name)).toBe(problem);
});

it.each([
  ['Köln & Co.', ['team-*'], 'team-koln-co'],
  ['Team one', ['team-*'], 'team-one'],
  ['Größe', ['team-*'], 'team-grosse'],
  ['Prices', ['lab', 'team-*'], 'team-prices'],
  ['A long title with many words', ['team-*'], 'team-a-long-title'],
  ['价格', ['team-*'], undefined],
  ['Prices', ['lab'], undefined],
])('makes a name of “%s” and %j', (title, globs, name) => {
  expect(suggestNamespace(title, globs, 18)).toBe(name);
});

describe('checkNamespace', () => {
  it('tells a free name from one that somebody else has', async () => {
    expect(await check({ namespace: 'new' })).toEqual({ state: 'free' });
    expect(await check({ namespace })).toEqual({
      state: 'taken',
      detail: anEnvironment().title,
    });
  });

  it('lets the owner apply again', async () => {
    const result = await check({ namespace, owner }, planned('unchanged'));
    expect(result).toEqual({ state: 'again' });
  });

  it.each([
    ['', owner, 'taken'],
    ['new', owner, 'taken'],
    ['new', 'group:default/others', 'taken'],
    ['1a2b3c4d', 'group:default/others', 'again'],
  ])(
    'knows whether a form that says what changes was opened for it: %j, %s',
    async (basis, by, state) => {
      const place = { namespace, owner: by, basis };
      expect(await check(place, planned('unchanged'))).toMatchObject({ state });
    },
  );

  it.each([
    ['pullRequest', 403, 'unused'],
    ['show', 403, 'unused'],
    ['repository', 403, 'refused'],
    ['show', 400, 'refused'],
  ])(
    'with the delivery %s, takes a dry run with %s as %s',
    async (delivery, status, state) => {
      expect(
        await check({ namespace: 'new', delivery }, failing(status)),
      ).toMatchObject({ state });
    },
  );

  it.each([
    ['refused', planned('failed', 'You may not.')],
    ['refused', failing(403)],
    ['unknown', failing(503)],
  ])('passes on why it is %s', async (state, plan) => {
    expect(await check({ namespace: 'new' }, plan)).toEqual({
      state,
      detail: 'You may not.',
    });
  });
});
