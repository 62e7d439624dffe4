import { ConfigReader } from '@backstage/config';
import type { JsonObject } from '@backstage/types';
import { loadConfig } from './loadConfig';

const SECTION = {
  clusters: [{ name: 'main', inCluster: true }],
  integrity: { key: 'k'.repeat(32) },
};
const RULES = [{ name: 'production', match: { step: '*' } }];

const load = (root: JsonObject, section: JsonObject = {}) =>
  loadConfig(
    new ConfigReader({ ...root, agentWorkloads: { ...SECTION, ...section } }),
  );

it.each<[JsonObject, string]>([
  [{ approvalRules: RULES }, 'agentWorkloads.connectedNamespaces'],
  [{ operators: ['{owner}'] }, 'agentWorkloads.connectedNamespaces'],
  [{ showAllRuns: true }, 'agentWorkloads.connectedNamespaces'],
  [{ artifacts: { bucket: 'argo' } }, 'agentWorkloads.connectedNamespaces'],
  [{ launchers: ['ci'] }, 'agentWorkloads.connectedNamespaces.templates'],
  [{ approvalFloor: { mode: 'Manual' } }, 'agentWorkloads'],
  [{ administrators: ['*'] }, 'agentWorkloads'],
  [{ policy: { file: 'gate.rego', misspelled: 1 } }, 'agentWorkloads'],
  [{ requiredClaim: 'browser' }, 'agentWorkloads.approvals'],
  [{ allowed_domains: ['shop.example'] }, 'agentWorkloads.policy.settings'],
])('refuses %j at the root', (root, parent) => {
  const [key] = Object.keys(root);
  expect(() => load(root)).toThrow(
    new RegExp(`^Config ${key}, at the root .* Move it into ${parent}$`),
  );
});

it('refuses a setting at another level of the section', () => {
  expect(() => load({}, { approvalRules: RULES })).toThrow(
    'Config agentWorkloads.approvalRules would have no effect. Move it into agentWorkloads.connectedNamespaces',
  );
  expect(() => load({}, { approvals: { mustInclude: ['a'] } })).toThrow(
    'Move it into agentWorkloads.approvalFloor',
  );
});

it('accepts the root keys of Backstage and of other plugins', () => {
  const { unknownKeys } = load(
    {
      app: { baseUrl: 'https://portal.example' },
      kubernetes: { clusters: [], namespaces: [] },
      signInPage: 'oidc',
      s3: { region: 'eu-west-1', bucketLocatorMethods: [] },
      opa: { url: 'http://opa:8181' },
      policy: { provider: 'other' },
      templates: { folder: 'templates' },
      defaults: { color: 'blue' },
      webhooks: [{ url: 'https://hooks.example' }],
      cluster: 'production',
    },
    { misspelled: true },
  );
  expect(unknownKeys).toEqual(['misspelled']);
});

it('names the misplaced key before what its absence causes', () => {
  const entry = { namespace: 'team', owner: 'group:default/team' };
  expect(() =>
    load({ readOnly: true }, { connectedNamespaces: [entry] }),
  ).toThrow('Config readOnly, at the root');
});
