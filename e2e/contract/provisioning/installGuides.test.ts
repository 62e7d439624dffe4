import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  agentWorkloadNamespacePermissions,
  agentWorkloadPermissions,
  completeEnvironmentValues,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import { readCodeBlocks } from '../../readCodeBlocks';

const ENVIRONMENT = {
  cluster: 'production',
  namespace: 'team-a',
  title: 'Team A',
  owner: 'group:default/team-a',
  pipeline: 'none',
  agentImage: 'registry.example/agent-steps:1',
  s3Endpoint: 'https://s3.example',
  bucket: 'team-a',
  networkRules: 'strict',
  apiServerCidrs: ['192.0.2.1/32'],
  apiServerPorts: [443],
};

describe('the guide for managed clusters', () => {
  const blocks: Array<Record<string, unknown>> = readCodeBlocks(
    'how-to/managed-clusters.md',
    'yaml',
  )
    .map(code => parse(code))
    .flatMap(block => block.agentWorkloads?.provisioning?.sharedServices ?? [])
    .map(({ values }) => values);
  const renderPolicies = (values: object) =>
    JSON.stringify(
      objectsOf(renderEnvironment({ ...ENVIRONMENT, ...values })).filter(
        ({ kind }) => kind === 'NetworkPolicy',
      ),
    );

  it.each(blocks)(
    'has only known values, whose ranges reach the rules: %j',
    values => {
      expect(
        completeEnvironmentValues({ ...ENVIRONMENT, ...values }),
      ).toMatchObject({ values });
      const policies = renderPolicies(values);
      for (const range of JSON.stringify(values).match(/"[\d.]+\/\d+"/g) ?? [])
        expect(policies).toContain(`"cidr":${range}`);
    },
  );

  it("allows each platform's resolver", () => {
    const policies = blocks
      .filter(({ dnsPeers }) => dnsPeers)
      .map(renderPolicies);
    expect(policies).toEqual(
      [
        '172.20.0.10/32',
        '169.254.169.254/32',
        '169.254.10.11/32',
        'openshift-dns',
      ].map(peer => expect.stringContaining(`"${peer}"`)),
    );
  });
});

it('the example roles for the RBAC plugin grant each permission once, by its name', () => {
  const file = join(__dirname, '../../../install/rbac-plugin/policy.csv');
  const rules = readFileSync(file, 'utf8').matchAll(/^p, \S+, (.*)$/gm);
  expect([...rules].map(([, rule]) => rule).sort()).toEqual(
    [...agentWorkloadPermissions, ...agentWorkloadNamespacePermissions]
      .map(({ name, attributes }) => `${name}, ${attributes.action}, allow`)
      .sort(),
  );
});
