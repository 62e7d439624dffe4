import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { refOf, type People } from '../../Person';
import { createRequestPipeline } from '../pipelines';
import { HELD_PIPELINE, submitRequest, waitForApproval } from '../requests';

/** Leaves an approved request that an emergency stop holds. */
export async function holdApproval(
  { rita, adam, petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await createRequestPipeline(petra, cluster, HELD_PIPELINE);
  const id = await submitRequest(rita, 'held');
  await adam.decide(id, { decision: 'approve' });
  await waitForApproval(rita, id, ({ isEnded }) => isEnded);
  const { name: pipeline, ...environment } = refOf(HELD_PIPELINE);
  await petra.client.createEmergencyStop({
    scope: { ...environment, pipeline },
    reason: 'No deployments during the incident',
  });
  await waitForApproval(rita, id, ({ isHeld }) => Boolean(isHeld));
}
