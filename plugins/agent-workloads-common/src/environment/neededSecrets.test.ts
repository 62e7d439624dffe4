import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { neededSecrets, secretCommand } from './neededSecrets';

const OWN = { s3: 'bring', postgres: 'bring', litellm: 'bring' };

it('names each Secret and its keys that the steps of an environment read', () => {
  const text = readFileSync(
    join(
      __dirname,
      '../../../../templates/pipeline-environment/skeleton/workflowtemplate.yaml',
    ),
    'utf8',
  );
  const uses = text.matchAll(
    /secretKeyRef:\s+name: (\S+)\s+key: (\S+)(\s+optional)?/g,
  );
  const required = [...uses]
    .filter(([, , , optional]) => !optional)
    .map(([, name, key]) => `${name} ${key}`);
  const named = neededSecrets(OWN).flatMap(({ name, keys }) =>
    keys.map(key => `${name} ${key}`),
  );
  expect(new Set(named)).toEqual(new Set(required));
});

it('leaves out what the platform shares, the portal makes, or its config has', () => {
  expect(neededSecrets({ s3: 'shared', postgres: 'install' })).toEqual([]);
  expect(neededSecrets({ s3: 'bring', s3Secret: 'config:s3' })).toEqual([]);
  expect(neededSecrets({ litellm: 'install' })).toEqual([
    { name: 'agent-workloads-litellm-upstream', keys: ['api_key'] },
  ]);
});

it('gives the command that creates a Secret, and none with text that a shell would run', () => {
  const secret = { name: 'crm', keys: ['user', 'password'] };
  expect(secretCommand('team-a', secret)).toBe(
    'kubectl -n team-a create secret generic crm --from-literal=user=… --from-literal=password=… --dry-run=client -o yaml | kubectl apply -f -',
  );
  expect(secretCommand('$(reboot)', secret)).toBeUndefined();
  expect(secretCommand('a', { ...secret, name: 'a;b' })).toBeUndefined();
  expect(secretCommand('a', { ...secret, keys: ['`a`'] })).toBeUndefined();
});

it('asks for the Git tokens of a change environment, unless config has them', () => {
  const answers = { pipeline: 'change-component', gitReadSecret: 'config:git' };
  expect(neededSecrets(answers)).toEqual([
    { name: 'agent-workloads-git-write', keys: ['token'] },
  ]);
});
