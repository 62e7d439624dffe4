import { getErrorMessage } from '../../core/domain/text';
import type { NetworkServices } from './services';
import type { EnvironmentNetwork } from './readEnvironmentNetwork';

/** A failure must not hide the trial's result. The Workflow's deadline and TTL remove it later. */
export async function deleteTrialWorkflow(
  { logger }: NetworkServices,
  { store, namespace }: Pick<EnvironmentNetwork, 'store' | 'namespace'>,
  { name, uid }: { name: string; uid: string },
): Promise<void> {
  try {
    await store.deleteWorkflow({ namespace, name }, uid, 'Background');
  } catch (error) {
    logger.warn('Failed to delete trial run', {
      namespace,
      workflow: name,
      error: getErrorMessage(error),
    });
  }
}
