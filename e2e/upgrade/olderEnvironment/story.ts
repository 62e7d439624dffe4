import type { People } from '../../Person';
import { runTemplate } from '../generatedPipeline/runTemplate';
import { ACT_COMMAND, PROPOSE_COMMAND } from '../generatedPipeline/vouchers';

const OWNER = 'group:default/platform';
export const OLDER = { cluster: 'embedded', namespace: 'team-older' };

export const ENVIRONMENT_ANSWERS = {
  ...OLDER,
  title: 'Older values',
  owner: OWNER,
  // Only this pipeline has an image that the embedded cluster needn't run to set the environment up.
  pipeline: 'change-component',
  s3: 'shared',
  litellm: 'none',
  gitProvider: 'gitea',
  allowedRepositories: 'http://127.0.0.1:25299/shop',
  gitReadSecret: 'config:git',
  gitWriteSecret: 'config:git',
};

export const PIPELINE_ANSWERS = {
  ...OLDER,
  name: 'older-vouchers',
  title: 'Older vouchers',
  owner: OWNER,
  propose: {
    image: 'node:24-slim',
    command: PROPOSE_COMMAND,
    model: false,
    internet: false,
  },
  act: { command: ACT_COMMAND, internet: false },
  parameters: [],
  mode: 'Manual',
  approvers: ['group:default/approvers'],
  requiredApprovals: 1,
};

/** Leaves an environment with a generated pipeline. Call it under the platform values of app-config.first-start.yaml. */
export async function createOlderEnvironment({ petra }: People): Promise<void> {
  const delivery = 'apply';
  await runTemplate(petra, 'pipeline-environment', {
    ...ENVIRONMENT_ANSWERS,
    delivery,
  });
  await runTemplate(petra, 'new-pipeline', { ...PIPELINE_ANSWERS, delivery });
  await petra.untilPipeline(PIPELINE_ANSWERS.name);
}
