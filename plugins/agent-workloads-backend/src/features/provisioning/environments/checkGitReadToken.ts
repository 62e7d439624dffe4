import {
  secretCommand,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { StepRequirements } from '../../../core/domain/pipeline/lint/listStepRequirements';
import type { SecretKeys } from '../apply/findMissingSecrets';

const READ_SECRET = 'agent-workloads-git-read';
const WRITE_SECRET = 'agent-workloads-git-write';

/** Only a warning, because public repositories can be read without a token. */
export function checkGitReadToken(
  { namespace, secrets }: { namespace: string; secrets: SecretKeys },
  steps: ReadonlyArray<Pick<StepRequirements, 'secrets'>>,
): SetupLine[] {
  const uses = steps.flatMap(step => step.secrets);
  // A server that takes pushes without a token needs none for reading.
  const needsTokens =
    secrets.has(WRITE_SECRET) ||
    uses.some(({ name, optional }) => name === WRITE_SECRET && !optional);
  const isUsed = uses.some(({ name }) => name === READ_SECRET);
  if (!needsTokens || !isUsed || secrets.get(READ_SECRET)?.includes('token'))
    return [];
  const command = secretCommand(
    namespace,
    { name: READ_SECRET, keys: ['token'] },
    { exists: secrets.has(READ_SECRET) },
  );
  return [
    {
      what: 'The read-only Git token is missing',
      healthy: true,
      warning: true,
      reason: `To check out private repositories, runs need a read-only token in the Secret ${READ_SECRET}`,
      ...(command && { cure: [command] }),
    },
  ];
}
