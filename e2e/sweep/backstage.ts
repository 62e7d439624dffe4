import type {
  PolicyEvaluator,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Request } from 'express';
import {
  aUser,
  createBackstageStubs,
  type TestBackendOptions,
} from './backend';
import { NAMESPACE, NEIGHBOR } from './namespaces';
import { StandInEngine } from './policies';

export const APPROVERS = 'group:default/risk';
export const REPOSITORIES = 'https://git.example.com/acme';
export const WEBHOOKS = 'https://bot.example.com';
export const REFUND = 'shop:refund';
export const RUN_TEMPLATE = 'scaffolder:execute-template';

/** The entry of `connectedNamespaces` in a story with a team's own Workflows. */
export const CONNECTED = {
  namespace: NAMESPACE,
  owner: 'group:default/platform',
  approvers: [APPROVERS],
  timedGates: ['gate'],
  unknownRequester: 'allow' as const,
};

export const START_RULE = {
  name: 'start',
  beforeStart: true,
  match: { template: ['agent'], parameters: {} },
  approvers: [APPROVERS],
  requiredApprovals: 1,
};

/** Argo's labels name her as the creator of what an operator repeats. */
export const AUTHOR = 'ada';
export const OPERATOR = 'rita';

/** In a story's variants too, Ada launches and Rita retries. Both are approvers in these stories, so only that can bar them. */
export const AUTHORS = [AUTHOR, OPERATOR].map(name => `user:default/${name}`);

/** Another group of the same people. */
export const NEW_OWNER = 'group:default/treasury';
export const MEMBERS = ['user:default/grace', 'user:default/linus'];
const STUBS = createBackstageStubs();

/** With its properties, approvers can edit a refund. */
export const REFUND_SCHEMA = {
  type: 'object',
  properties: {
    key: { type: 'string' },
    amount: { type: 'number' },
    currency: { type: 'string' },
  },
};

/** The registered actions. None is idempotent, so none may ever run twice. */
export const ACTIONS = [REFUND, RUN_TEMPLATE].map(id => ({
  id,
  title: id,
  schema: { input: id === REFUND ? REFUND_SCHEMA : { type: 'object' } },
  attributes: { readOnly: false, destructive: true, idempotent: false },
}));

/** The catalog has every entity that somebody asks for. Grace and Linus approve, and their group owns the components. */
function getEntity(ref: string) {
  const [kind = '', , name] = ref.split(/[:/]/);
  const link = (type: string) => (targetRef: string) => ({ type, targetRef });
  const relations = {
    group: MEMBERS.map(link('hasMember')),
    user: MEMBERS.includes(ref)
      ? [APPROVERS, NEW_OWNER].map(link('memberOf'))
      : [],
    component: [link('ownedBy')(APPROVERS)],
  }[kind];
  const location = `url:${REPOSITORIES}/${name}/tree/main/`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: kind.replace(/^./, letter => letter.toUpperCase()),
    metadata: {
      name,
      annotations: { 'backstage.io/source-location': location },
    },
    spec: {
      parameters: { properties: { key: { type: 'string' } } },
      steps: [],
    },
    relations,
  };
}

/** The services of Backstage that have no effects. */
export const BACKSTAGE = {
  catalog: {
    ...STUBS.catalog,
    getEntityByRef: async (ref: string) => getEntity(ref),
    getEntities: async ({ filter }: { filter: object }) => ({
      items: AUTHORS.map(getEntity).filter(({ metadata }) =>
        JSON.stringify(filter).includes(`"${metadata.name}"`),
      ),
    }),
    getEntitiesByRefs: async ({ entityRefs }: { entityRefs: string[] }) => ({
      items: entityRefs.map(getEntity),
    }),
  },
  httpAuth: {
    credentials: async ({ headers }: Request) =>
      aUser(`${headers.authorization}`),
  },
};

/** The platform leaves every gate to people, unless a team rule overrules it. */
export const aPlatformPolicy = (
  overrides: Partial<PolicyVerdict> = {},
): PolicyEvaluator => ({
  engine: 'test',
  evaluate: async () => ({
    verdict: 'review',
    reasons: [{ code: 'unsure', message: 'The agent is unsure' }],
    teamsMayOverrule: { reasons: ['unsure'], amountPerDay: { EUR: 10_000 } },
    ...overrides,
  }),
});

export const SETTINGS: TestBackendOptions = {
  pluginSources: ['scaffolder', 'shop'],
  openRegoEngine: timeoutMs => new StandInEngine({ timeoutMs }),
  policy: aPlatformPolicy(),
  config: {
    provisioning: { namespaces: [NAMESPACE, NEIGHBOR] },
    approvals: {
      cluster: 'embedded',
      namespace: NAMESPACE,
      webhooks: [{ origin: WEBHOOKS, secret: `whsec_${'A'.repeat(32)}` }],
      withoutPeople: { actions: [REFUND] },
    },
  },
};
