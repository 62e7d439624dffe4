import { mockCredentials } from '@backstage/backend-test-utils';
import type { JsonObject } from '@backstage/types';
import type { ProposedAction } from '../domain/contract/proposal';
import { findSelectionProblem } from '../domain/gate/selection';
import { findEditProblem } from '../domain/actions/checkInput';
import {
  applyActionDescriptors,
  listReadsUserWarnings,
  addRegistryAttributes,
  type ActionDescriptors,
} from '../domain/actions/actionDescriptors';
import { aBackstage, aDatabase } from './__testUtils__/aBackstage';
import { resolveActionDescriptors } from './resolveActionDescriptors';

// e2e/contract/templateForm compares the defaults with Backstage's own form.
const STORE: JsonObject = {
  parameters: {
    properties: {
      tier: { type: 'string', enum: ['test', 'production'], default: 'test' },
      options: {
        type: 'object',
        properties: { days: { type: 'integer' }, private: { type: 'boolean' } },
      },
      disks: {
        type: 'array',
        default: [{ size: 1, bus: 'scsi' }],
        items: { $ref: '#/definitions/disk' },
      },
      labels: {
        type: 'object',
        properties: { team: {} },
        additionalProperties: true,
      },
      byName: {
        type: 'object',
        additionalProperties: { $ref: '#/definitions/disk' },
      },
      headers: {
        type: 'object',
        properties: { host: {} },
        patternProperties: { '^x-': {} },
      },
      picked: { type: 'object', properties: { id: {} }, 'ui:field': 'Picker' },
      anything: { type: 'object' },
      limits: {
        type: 'object',
        properties: { cpu: {} },
        additionalProperties: false,
      },
    },
    definitions: {
      disk: {
        type: 'object',
        properties: {
          size: { type: 'integer' },
          mirror: { $ref: '#/definitions/disk' },
        },
      },
    },
    dependencies: {
      tier: {
        oneOf: [
          {
            properties: {
              tier: { const: 'test' },
              zone: { type: 'string', enum: ['lab'] },
            },
          },
          {
            properties: {
              tier: { const: 'production' },
              zone: { type: 'string', enum: ['east', 'west'] },
              backups: {
                type: 'boolean',
                title: 'Keep backups',
                default: true,
              },
            },
          },
        ],
      },
    },
  },
};

function read(spec: JsonObject, ...actions: ProposedAction[]) {
  return resolveActionDescriptors(
    { actions },
    aBackstage({ store: spec }).registry,
  );
}

const store = (values: object) => aDatabase(values, 'store');

/** The reading goes through JSON, as it does in the database. */
async function openGate(spec: JsonObject, ...actions: ProposedAction[]) {
  const descriptorResult = await read(spec, ...actions);
  if ('problem' in descriptorResult) throw new Error(descriptorResult.problem);
  const descriptors: ActionDescriptors = JSON.parse(
    JSON.stringify(descriptorResult.uses),
  );
  const proposal = applyActionDescriptors({ actions }, descriptors);
  const values = proposal.actions.map(({ parameters }) =>
    Object(parameters?.values),
  );
  const edit = (changes: object) => {
    const parameters = {
      ...proposal.actions[0]?.parameters,
      values: { ...values[0], ...changes },
    };
    const selection = { edited: { db: parameters } };
    return (
      findSelectionProblem(proposal, undefined, selection) ??
      findEditProblem(proposal, descriptors, selection)
    );
  };
  return { ...descriptorResult, descriptors, proposal, values, edit };
}

describe('the values of a template', () => {
  it('get the defaults of their own branch, and approvers see its fields', async () => {
    const { values, proposal, warnings } = await openGate(
      STORE,
      store({ tier: 'production' }),
      { ...store({}), id: 'other' },
    );
    expect(values.map(({ tier, backups }) => [tier, backups])).toEqual([
      ['production', true],
      ['test', undefined],
    ]);
    expect(proposal.actions[0]?.schema).toHaveProperty(
      'properties.values.properties.backups.title',
      'Keep backups',
    );
    expect(warnings).toBeUndefined();
  });

  it('stay as release 15110028 showed them at a gate that it opened', async () => {
    const action = store({ tier: 'production' });
    const { descriptors } = await openGate(STORE, action);
    const old = Object.fromEntries(
      Object.entries(descriptors).map(([key, { values: _values, ...use }]) => [
        key,
        use,
      ]),
    );
    const proposal = applyActionDescriptors({ actions: [action] }, old);
    const parameters = proposal.actions[0]?.parameters ?? {};
    expect(parameters.values).toEqual({
      tier: 'production',
      disks: [{ size: 1, bus: 'scsi' }],
    });
    expect(
      findEditProblem(proposal, old, { edited: { db: parameters } }),
    ).toBeUndefined();
  });

  it.each([
    [{ options: { day: 365 } }, 'no field options.day. It has: days, private'],
    [{ days: 365 }, 'no field days. It has: tier, options,'],
    [
      { disks: [{}, { mirror: { siz: 1 } }] },
      'no field disks[1].mirror.siz. It has: size, mirror',
    ],
    [{ byName: { a: { siz: 1 } } }, 'no field byName.a.siz'],
    [{ headers: { hots: 'a' } }, 'no field headers.hots'],
  ])('pass with a warning with %j', async (given, warning) => {
    const { values, warnings, edit } = await openGate(STORE, store(given));
    expect(values).toMatchObject([given]);
    expect(warnings).toEqual([expect.stringContaining(warning)]);
    expect(edit({ zone: 'lab' })).toBeUndefined();
  });

  it('pass with a count of the warnings that are left out', async () => {
    const options = { a: 1, b: 1, c: 1, d: 1, e: 1 };
    const { warnings } = await openGate(STORE, store({ options }));
    expect(warnings?.slice(2)).toEqual([
      expect.stringContaining('no field options.c'),
      'Action db: 2 more warnings are not shown',
    ]);
  });

  it.each([
    [{ teir: 'test' }, 'no field teir. It has: tier, options,'],
    [
      { limits: { cpus: 1 } },
      'not allowed to have the additional property "cpus"',
    ],
    [{ constructor: 1 }, 'no field constructor'],
    [{ tier: 'prodution' }, 'values.tier is not one of enum values'],
    [
      { tier: 'production', zone: 'lab' },
      'values.zone must be equal to one of the allowed values: east, west',
    ],
  ])('are refused with %j', async (values, problem) => {
    expect(await read(STORE, store(values))).toEqual({
      problem: expect.stringContaining(problem),
    });
  });

  it('can have any keys where the form allows them', async () => {
    const given = {
      labels: { a: 1 },
      headers: { 'x-a': 'b' },
      picked: { id: 1, name: 'a' },
      anything: { a: { b: 1 } },
    };
    const { values, warnings } = await openGate(STORE, store(given));
    expect(values).toMatchObject([given]);
    expect(warnings).toBeUndefined();
  });

  it('pass with a warning if their branch is not active', async () => {
    const { values, warnings } = await openGate(
      STORE,
      store({ backups: true }),
    );
    expect(values).toMatchObject([{ tier: 'test', backups: true }]);
    expect(warnings).toEqual([
      expect.stringContaining('does not show backups'),
    ]);
  });

  it('pass with a warning if the form hides a password, because approvers see it', async () => {
    const properties = { name: { type: 'string', 'ui:widget': 'password' } };
    const { warnings } = await openGate(
      { parameters: [{ properties }] },
      store({ name: 'x' }),
    );
    expect(warnings).toEqual([expect.stringContaining('has a password field')]);
  });

  it('pass with a warning if only the backend of the scaffolder can read the schema', async () => {
    const properties = {
      name: { type: 'string', required: true },
      size: { default: 1 },
    };
    const { values, warnings } = await openGate(
      { parameters: { properties } },
      store({ name: 'a' }),
    );
    expect(values).toEqual([{ name: 'a', size: 1 }]);
    expect(warnings).toEqual([
      expect.stringContaining('not a valid JSON Schema'),
    ]);
  });

  it('switch on the feature flag of their field', async () => {
    const page = {
      'backstage:featureFlag': 'beta',
      properties: { engine: {}, cores: { default: 2 } },
    };
    const { values } = await openGate(
      { parameters: [page] },
      store({ engine: 'new' }),
    );
    expect(values).toEqual([{ engine: 'new', cores: 2 }]);
  });

  it.each([null, {}])('run without the secrets %j', async secrets => {
    const action = store({});
    const { proposal } = await openGate(
      {},
      { ...action, parameters: { ...action.parameters, secrets } },
    );
    expect(proposal.actions[0]?.parameters).toEqual(action.parameters);
  });
});

it('accepts an edit that switches a branch only with the values of that branch', async () => {
  const { edit } = await openGate(STORE, store({ zone: 'lab' }));
  const production = { tier: 'production', zone: 'east' };
  expect(edit(production)).toContain('also sets backups to true');
  expect(edit({ ...production, backups: true })).toBeUndefined();
  expect(edit({ ...production, backups: false })).toBeUndefined();
  expect(edit({ ...production, backups: true, zone: 'lab' })).toContain(
    'values.zone',
  );
});

describe('input above 100 KiB', () => {
  it('is refused, counted in bytes of JSON', async () => {
    const refund = (bytes: number) => ({
      id: 'a',
      title: 'Refund',
      use: 'shop:refund',
      parameters: {
        amount: 'ü"'.padEnd(bytes - '{"amount":""}'.length - 2, 'x'),
      },
    });
    expect(await read({}, refund(102_400))).toHaveProperty('uses');
    expect(await read({}, refund(102_401))).toEqual({
      problem: expect.stringContaining('102401 bytes'),
    });
  });

  it('is refused if defaults or an edit make it so large', async () => {
    const text = 'x'.repeat(60_000);
    const spec = {
      parameters: {
        properties: {
          a: { type: 'string' },
          b: { type: 'string', default: text },
        },
      },
    };
    expect(await read(spec, store({ a: text }))).toEqual({
      problem: expect.stringContaining('100 KiB'),
    });
    expect((await openGate(spec, store({}))).edit({ a: text })).toContain(
      '100 KiB',
    );
  });
});

it.each(['shop.refund', 'shop_refund', 'refund'])(
  'names the right spelling of %s',
  async use => {
    expect(await read({}, { id: 'a', title: 'Refund', use })).toEqual({
      problem: expect.stringContaining('write shop:refund'),
    });
  },
);

describe('the steps of a template', () => {
  const TEMPLATE = 'template:default/store';
  const adam = mockCredentials.user('user:default/adam');
  const log = (message: string) => ({
    steps: [{ action: 'debug:log', input: { message } }],
  });

  it.each<[JsonObject, string]>([
    [{ action: 'agent-workload:approval' }, 'asks for approval itself'],
    [
      { id: 'call', input: { useBackstageToken: true } },
      'full Backstage token in the step call',
    ],
    [
      { input: { headers: { a: 'Bearer ${{ secrets.backstageToken }}' } } },
      'full Backstage token',
    ],
    [
      { input: { token: "${{ secrets['backstageToken'] }}" } },
      'full Backstage token',
    ],
  ])('can neither be proposed nor start with %j', async (step, problem) => {
    const { registry } = aBackstage({ store: { steps: [step] } });
    expect(
      await resolveActionDescriptors({ actions: [store({})] }, registry),
    ).toEqual({
      problem: expect.stringContaining(problem),
    });
    expect(await registry.templates.mayRun(TEMPLATE, adam)).toBe(false);
  });

  it.each<[JsonObject, number]>([
    [{ action: 'agent-workload:wait' }, 0],
    [
      { action: 'http:backstage:request', input: { useBackstageToken: false } },
      0,
    ],
    [
      {
        input: {
          a: 'secrets.backstageToken',
          b: '${{ environment.secrets.backstageToken }}',
        },
      },
      0,
    ],
    [{ if: false, action: 'agent-workload:approval' }, 0],
    [{ if: false, input: { useBackstageToken: true } }, 0],
    [{ if: '${{ parameters.notify }}', input: { useBackstageToken: true } }, 1],
    [{ if: '${{ parameters.large }}', action: 'agent-workload:approval' }, 1],
  ])('can have %j, with %i warnings', async (step, count) => {
    const { warnings = [] } = await openGate({ steps: [step] }, store({}));
    expect(warnings).toHaveLength(count);
  });

  it.each<[JsonObject, boolean]>([
    [log('for ${{ user.ref }}'), true],
    [log('${{user["entity"] | dump}}'), true],
    [log('${{ parameters.owner or user.ref }}'), true],
    [log('${{ "}}" ~ {a: {b: 1}} | merge(user) }}'), true],
    [log('{% if user %}yes{% endif %}'), true],
    [{ steps: [{ if: '${{ user.ref }}' }] }, true],
    [{ steps: [{ each: '${{ user.entity.spec.memberOf }}' }] }, true],
    [{ output: { text: [{ content: '${{ user.ref }}' }] } }, true],
    [log("the user's ${{ parameters.user }} is a user.ref"), false],
    [
      log(
        '${{ parameters["user"] ~ steps.user.output.user_id ~ "user:" ~ {user: 1} }}',
      ),
      false,
    ],
    [
      log('{% for user in parameters.users %}${{ user.name }}{% endfor %}'),
      false,
    ],
  ])('%j reads the user: %s', async (spec, readsUser) => {
    const { proposal, descriptors } = await openGate(spec, store({}));
    const { templates } = aBackstage({ store: spec }).registry;
    expect({
      forPolicy:
        addRegistryAttributes(proposal, descriptors)[0]?.readsUser ?? false,
      warns: listReadsUserWarnings(descriptors).some(text =>
        text.includes('will be the approver'),
      ),
      runsAsService: await templates.mayRun(
        TEMPLATE,
        mockCredentials.service(),
      ),
      runsAsPerson: await templates.mayRun(TEMPLATE, adam),
    }).toEqual({
      forPolicy: readsUser,
      warns: readsUser,
      runsAsService: !readsUser,
      runsAsPerson: true,
    });
  });
});
