import { aTemplate } from '../../../testUtils';
import type { WorkflowTemplate } from '../argo/types';
import { lintTemplate } from './lint';
import { checkPipeline } from './preflightPipeline';

const MASTER = 'agent-workloads-litellm-master';

const withSecret = (name: string) => ({
  container: { image: 'agent:1', envFrom: [{ secretRef: { name } }] },
});

/** A gate, and a step after it. */
const aPipeline = (act: object, spec: object = {}) =>
  aTemplate({
    spec: {
      entrypoint: 'main',
      templates: [
        {
          name: 'main',
          steps: [
            [{ name: 'gate', template: 'gate' }],
            [{ name: 'act', template: 'act' }],
          ],
        },
        { name: 'gate', suspend: {} },
        { name: 'act', ...act },
      ],
      ...spec,
    },
  });

const library = aTemplate({
  metadata: { name: 'library' },
  spec: { templates: [{ name: 'act', ...withSecret(MASTER) }] },
});
const lookup = (): WorkflowTemplate => library;

it.each([
  ['after the gate', aPipeline(withSecret(MASTER))],
  [
    'through a parameter',
    aPipeline(withSecret('{{workflow.parameters.secret}}'), {
      arguments: { parameters: [{ name: 'secret', value: MASTER }] },
    }),
  ],
  [
    'in a podSpecPatch',
    aPipeline({
      ...withSecret('crm'),
      podSpecPatch: `volumes: [{ name: key, secret: { secretName: ${MASTER} } }]`,
    }),
  ],
  [
    'in another WorkflowTemplate',
    aPipeline({
      steps: [
        [{ name: 'a', templateRef: { name: 'library', template: 'act' } }],
      ],
    }),
  ],
])('refuses to lint or launch a step with the master key %s', (_, pipeline) => {
  expect(
    lintTemplate(pipeline, { lookup, safeSecrets: [MASTER] }),
  ).toContainEqual(
    expect.objectContaining({ severity: 'error', rule: 'secret-not-allowed' }),
  );
  expect(checkPipeline(pipeline, lookup)).toMatchObject([
    { code: 'SecretNotAllowed' },
  ]);
});

it.each(['agent-workloads-litellm', `${MASTER}-2`])(
  'allows the Secret %s',
  name => {
    expect(checkPipeline(aPipeline(withSecret(name)), lookup)).toEqual([]);
  },
);
