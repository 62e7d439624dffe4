import { completeEnvironmentValues } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describe, expect, it } from 'vitest';
import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import { extractEnvironmentValues } from '../engine/backend';

const PLACE = { cluster: 'production', namespace: 'team-a' };
const GIVEN = {
  ...PLACE,
  title: 'Team A: "the first" #1',
  description: "it's theirs",
  owner: 'group:default/team-a',
  system: 'system:default/prices',
  approvers: ['group:default/approvers', 'user:default/ann'],
  agentImage: 'registry.example/agent-steps:1',
  modelName: 'my-model',
  allowedHosts: 'crm.example:443, 10.0.0.1:8080',
  bucket: '1234',
  s3Endpoint: 'https://s3.example',
  s3Region: 'eu-central-1',
  s3Server: 'versitygw',
  postgresDsn: 'postgresql://db.data.svc:5432/checkpoints?sslmode=require',
  browserlessUrl: 'wss://browser.example',
  litellmUrl: 'https://models.example',
  serviceNamespaces: ['data', 'shared-services'],
  serviceCidrs: ['10.1.0.0/16'],
  apiServerCidrs: ['10.0.0.1/32'],
  portalNamespace: 'portal',
  quota: { cpu: '12', memory: '32Gi', pods: '30', storage: '50Gi' },
};
const INSTALLS = [
  'installS3',
  'installPostgres',
  'installBrowserless',
  'installLitellm',
  'installOpa',
];
const CHOICES: Array<Record<string, boolean | string>> = Array.from(
  { length: 2 ** INSTALLS.length },
  (_, bits) =>
    Object.fromEntries(
      INSTALLS.map((name, place) => [name, Boolean(bits & (1 << place))]),
    ),
);

function completed(given: object) {
  const result = completeEnvironmentValues(given);
  if ('problems' in result) throw new Error(result.problems.join('; '));
  return result.values;
}

describe('environmentValues', () => {
  it.each([...CHOICES, { installS3: true, s3Server: 'minio', external: true }])(
    'reads back what the skeleton makes of %j',
    choice => {
      const given = {
        ...GIVEN,
        ...choice,
        ...(choice.installPostgres && {
          storage: { postgres: '7Gi' },
          storageClass: 'fast',
          images: { postgres: 'mirror.example/postgres:15' },
        }),
        ...(choice.installLitellm && {
          secrets: { litellmUpstream: 'config:models' },
          litellmModels: [
            { name: 'a', model: 'openai/a', apiBase: 'https://a.example' },
            { name: 'b', model: 'azure/b' },
          ],
        }),
      };
      const objects = objectsOf(renderEnvironment(given));
      const read = extractEnvironmentValues(objects);
      // A server that is not installed has no trace, and no effect.
      const { s3Server, ...values } = completed({ ...PLACE, ...read });
      const { s3Server: _, ...expected } = completed(given);
      expect(values).toEqual(expected);
      if (choice.installS3) expect(s3Server).toBe(given.s3Server);
    },
  );
});
