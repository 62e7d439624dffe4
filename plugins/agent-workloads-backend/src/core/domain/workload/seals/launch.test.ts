import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import {
  TEST_SEALER,
  TEST_SEALS,
  aWorkload,
  requesterOf,
} from '../../../../testUtils';
import { sealLaunch, type LaunchIdentity } from './launch';
import {
  SPEC_DEFAULTS,
  getNonDefaultFields,
  applySpecDefaults,
  computeSpecDigest,
  applyRunChanges,
} from '../spec';

const CLUSTER = 'cluster-uid-1';
const AT = '2026-11-23T12:00:00Z';
const KEY = 'agent-workloads.io/requested-by';

function launch(overrides: Partial<LaunchIdentity> = {}) {
  const { spec, metadata } = aWorkload();
  return sealLaunch(TEST_SEALER, {
    clusterUid: CLUSTER,
    namespace: 'demo',
    name: metadata.name,
    spec,
    by: 'user:default/ada',
    at: AT,
    ...overrides,
  });
}

const seen = (
  annotation: string | undefined,
  overrides: Parameters<typeof aWorkload>[0] = {},
): AgentWorkload =>
  aWorkload({
    ...overrides,
    metadata: {
      ...(annotation !== undefined && { annotations: { [KEY]: annotation } }),
      ...overrides.metadata,
    },
  });

const kindOf = (workload: AgentWorkload, cluster = CLUSTER, attempt = 1) =>
  requesterOf(workload, attempt, cluster).kind;

it('knows who launched through the portal', () => {
  expect(requesterOf(seen(launch()), 1)).toEqual({
    kind: 'known',
    by: 'user:default/ada',
  });
});

it("refuses a run from which its schedule's authors were removed", () => {
  const authors = {
    'agent-workloads.io/schedule-authors': '{"authors":["x"]}',
  };
  const sealed = launch({ annotations: authors });
  const metadata = { annotations: { ...authors, [KEY]: sealed } };
  expect(kindOf(seen(sealed, { metadata }))).toBe('known');
  expect(kindOf(seen(sealed))).toBe('forged');
});

it('still knows who launched the first attempt after the run was stopped', () => {
  const workload = seen(launch(), { spec: { attempt: 3, shutdown: 'Stop' } });
  expect(kindOf(workload)).toBe('known');
});

describe('the requester of a further attempt', () => {
  const changes = { objective: 'Look at one shop' };
  const request = TEST_SEALS.sealRunRequest({
    id: 'r',
    attempt: 2,
    changes,
    specDigest: computeSpecDigest(applyRunChanges(aWorkload().spec, changes)),
    by: 'user:default/grace',
    at: '2026-11-23T13:00:00Z',
  });
  const asked = (overrides = {}, spec = {}) =>
    seen(launch(), {
      spec,
      status: { runRequests: [{ ...request, ...overrides }] },
    });

  it('is unknown when somebody only raised spec.attempt', () => {
    const workload = seen(launch(), { spec: { attempt: 2 } });
    expect(kindOf(workload, CLUSTER, 2)).toBe('unknown');
  });

  it('is whoever asked the portal for it', () => {
    expect(requesterOf(asked(), 2)).toEqual({
      kind: 'known',
      by: 'user:default/grace',
    });
    expect(kindOf(asked(), CLUSTER, 3)).toBe('unknown');
  });

  it('is nobody when the spec was changed after the request', () => {
    const workload = asked({}, { autoApproveThreshold: '0.00' });
    expect(requesterOf(workload, 2)).toEqual({
      kind: 'outdated',
      message: expect.stringContaining('changed spec after user:'),
    });
  });

  it('is unknown when the request was forged', () => {
    const workload = asked({ by: 'user:default/eve' });
    expect(kindOf(workload, CLUSTER, 2)).toBe('unknown');
  });
});

describe('an upgrade while workloads run', () => {
  it('keeps the requester when the schema gains a field with a default', () => {
    const workload = seen(launch());
    const upgraded = { ...workload.spec, maxCost: '10.00' };
    expect(kindOf({ ...workload, spec: upgraded })).toBe('known');
  });

  it('asks for the same before and after the new field is known', () => {
    const { spec } = aWorkload();
    const defaults = { ...SPEC_DEFAULTS, maxCost: '10.00' };
    const upgraded = { ...spec, maxCost: '10.00' };
    expect(getNonDefaultFields(upgraded, defaults)).toEqual(
      getNonDefaultFields(spec),
    );
    const dearer = { ...spec, maxCost: '99.00' };
    expect(getNonDefaultFields(dearer, defaults)).not.toEqual(
      getNonDefaultFields(spec),
    );
  });

  it('refuses a launch that a newer portal sealed', () => {
    const newer = JSON.stringify({ ...JSON.parse(launch()), version: 2 });
    expect(requesterOf(seen(newer), 1)).toMatchObject({
      kind: 'forged',
      message: expect.stringContaining('version 2'),
    });
  });
});

it('holds before and after the API server filled in defaults', () => {
  const { spec, metadata } = aWorkload();
  const bare = {
    objective: spec.objective,
    orchestration: { workflowTemplateRef: { name: 't' } },
  };
  const annotation = sealLaunch(TEST_SEALER, {
    clusterUid: CLUSTER,
    namespace: 'demo',
    name: metadata.name,
    spec: bare,
    by: 'user:default/ada',
    at: AT,
  });
  const stored = { ...seen(annotation), spec: applySpecDefaults(bare) };
  expect(kindOf(stored)).toBe('known');
});

it('knows nobody without an annotation', () => {
  expect(kindOf(seen(undefined))).toBe('unknown');
});

it.each<{ what: string; workload: AgentWorkload; cluster?: string }>([
  { what: 'an annotation that is no JSON', workload: seen('ada') },
  { what: 'an annotation that says null', workload: seen('null') },
  {
    what: 'an annotation without a seal',
    workload: seen(JSON.stringify({ by: 'x', at: AT })),
  },
  {
    what: 'another name in it',
    workload: seen(launch().replace('ada', 'eve')),
  },
  {
    what: 'an annotation of another workload',
    workload: seen(launch({ name: 'other' })),
  },
  {
    what: 'an annotation of another cluster',
    workload: seen(launch()),
    cluster: 'cluster-uid-2',
  },
  {
    what: 'a spec that was changed since',
    workload: seen(launch(), { spec: { autoApproveThreshold: '0.00' } }),
  },
  {
    what: 'an object created at another time',
    workload: seen(launch({ at: '2026-11-23T12:06:00Z' })),
  },
  { what: 'a time that is none', workload: seen(launch({ at: 'soon' })) },
])('calls $what forged', ({ workload, cluster }) => {
  expect(kindOf(workload, cluster)).toBe('forged');
});

const specSchema = (): Schema => {
  const crd = parse(
    readFileSync(
      join(
        dirname(
          require.resolve('@agent-workloads/backstage-plugin-agent-workloads-common/package.json'),
        ),
        'crds/agentworkloads.agent-workloads.io.yaml',
      ),
      'utf8',
    ),
  );
  return crd.spec.versions[0].schema.openAPIV3Schema.properties.spec;
};

it('fills in the very defaults of the schema', () => {
  const bare = {
    objective: 'x',
    orchestration: { workflowTemplateRef: { name: 't' } },
  };
  expect(applySpecDefaults(bare)).toEqual(withDefaults(specSchema(), bare));
});

it('seals every field of the schema but those that start and stop runs', () => {
  const { attempt, shutdown, ...properties } = specSchema().properties ?? {};
  expect([attempt, shutdown]).not.toContain(undefined);
  expect(unsealed({ properties }, SPEC_DEFAULTS)).toEqual([]);
});

/** Fields of the schema that are missing in the table of defaults. */
function unsealed(schema: Schema, defaults: object, path = ''): string[] {
  const known = new Map<string, unknown>(Object.entries(defaults));
  return Object.entries(schema.properties ?? {}).flatMap(([name, child]) => {
    const standard = known.get(name);
    if (!known.has(name)) return [`${path}${name}`];
    return typeof standard === 'object' && standard !== null
      ? unsealed(child, standard, `${path}${name}.`)
      : [];
  });
}

interface Schema {
  default?: unknown;
  properties?: Record<string, Schema>;
}

/** Applies defaults as the API server does, also inside objects that a default has created. */
function withDefaults(schema: Schema, value: unknown): unknown {
  if (!schema.properties || typeof value !== 'object') return value;
  const out: Record<string, unknown> = { ...value };
  for (const [key, child] of Object.entries(schema.properties)) {
    const found = out[key] ?? child.default;
    if (found !== undefined) out[key] = withDefaults(child, found);
  }
  return out;
}
