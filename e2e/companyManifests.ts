import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { readCodeBlocks } from './readCodeBlocks';

const GUIDE = 'how-to/provisioning.md';

/** The kind of the External Secrets Operator, without the operator. */
export const EXTERNAL_SECRET_CRD = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'externalsecrets.external-secrets.io' },
  spec: {
    group: 'external-secrets.io',
    scope: 'Namespaced',
    names: {
      kind: 'ExternalSecret',
      plural: 'externalsecrets',
      singular: 'externalsecret',
    },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            'x-kubernetes-preserve-unknown-fields': true,
          },
        },
      },
    ],
  },
};

/** Follows "Add your own manifests" in a copy of the template. Returns its file, and the kinds to allow. */
export function addCompanyManifests(
  folder: string,
  name: string,
): { template: string; kinds: string[] } {
  const [manifest = '', step = '', values = '', config = ''] = readCodeBlocks(
    GUIDE,
    'yaml',
  );
  cpSync(join(__dirname, '../templates/pipeline-environment'), folder, {
    recursive: true,
  });
  mkdirSync(join(folder, 'extra'));
  writeFileSync(join(folder, 'extra/external-secret.yaml'), manifest);
  const file = join(folder, 'template.yaml');
  const template = parse(readFileSync(file, 'utf8'));
  const { steps } = template.spec;
  Object.assign(steps[0].input.values, parse(values));
  steps.splice(
    steps.findIndex(({ id }: { id: string }) => id === 'render') + 1,
    0,
    ...parse(step),
  );
  template.metadata.name = name;
  writeFileSync(file, stringify(template));
  return {
    template: file,
    kinds: parse(config).agentWorkloads.provisioning.kinds,
  };
}
