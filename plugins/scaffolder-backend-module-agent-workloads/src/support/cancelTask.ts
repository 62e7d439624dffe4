import type {
  AuthService,
  DiscoveryService,
} from '@backstage/backend-plugin-api';
import { ResponseError } from '@backstage/errors';

export interface CancelOptions {
  auth: AuthService;
  discovery: Pick<DiscoveryService, 'getBaseUrl'>;
}

const TIMEOUT_MS = 30_000;

/** Calls as the scaffolder itself, because many permission policies don't let users cancel tasks. */
export async function cancelTask(
  { auth, discovery }: CancelOptions,
  taskId: string,
): Promise<void> {
  const { token } = await auth.getPluginRequestToken({
    onBehalfOf: await auth.getOwnServiceCredentials(),
    targetPluginId: 'scaffolder',
  });
  const baseUrl = await discovery.getBaseUrl('scaffolder');
  const response = await fetch(
    `${baseUrl}/v2/tasks/${encodeURIComponent(taskId)}/cancel`,
    {
      method: 'POST',
      headers: { Authorization: `Bearer ${token}` },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    },
  );
  if (!response.ok) throw await ResponseError.fromResponse(response);
}
