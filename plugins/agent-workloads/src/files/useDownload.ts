import { alertApiRef, useApi } from '@backstage/core-plugin-api';
import type { AgentWorkloadsApi } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../shared/format/errors';
import { useServerMutation } from '../shared/hooks/useServerQuery';

/** The browser has read the file by then. */
const REVOKE_AFTER_MS = 60_000;

/** Downloads a file. A plain link can't do this, because the request needs the user's token. */
export function useDownload(
  name: string,
  read: (api: AgentWorkloadsApi) => Promise<Blob>,
): { isBusy: boolean; download(): void } {
  const alerts = useApi(alertApiRef);
  const { isPending, mutate } = useServerMutation(async api => {
    try {
      saveAs(await read(api), name);
    } catch (cause) {
      alerts.post({ severity: 'error', message: asError(cause).message });
    }
  });
  return { isBusy: isPending, download: () => mutate() };
}

function saveAs(blob: Blob, name: string): void {
  const url = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_AFTER_MS);
}
