import { alertApiRef, useApi } from '@backstage/core-plugin-api';
import { asError, isOutcomeUnknown } from '../shared/format/errors';
import {
  useInvalidate,
  useServerMutation,
} from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';

export function useRefreshPullRequests(urls: string[]): () => void {
  const t = useText();
  const alerts = useApi(alertApiRef);
  const reload = useInvalidate('batch', 'pull requests');
  const refresh = useServerMutation(api =>
    api.refreshPullRequests(urls).then(reload, error =>
      alerts.post({
        severity: 'error',
        message: `${t(isOutcomeUnknown(error) ? 'common.outcomeUnknown' : 'batch.refreshFailed')}: ${asError(error).message}`,
      }),
    ),
  );
  return () => refresh.mutate();
}
