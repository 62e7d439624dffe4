import { alertApiRef, useApi } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../shared/format/errors';
import {
  useInvalidate,
  useServerMutation,
} from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';

/** Asks the backend to read these pull requests again. Nothing if all are merged. */
export const RefreshButton = (props: {
  pullRequests: readonly PullRequest[];
}) => {
  const t = useText();
  const alerts = useApi(alertApiRef);
  const reload = useInvalidate('batch', 'pull requests');
  const urls = props.pullRequests
    .filter(({ state }) => state !== 'merged')
    .map(({ url }) => url);
  const refresh = useServerMutation(api =>
    api.refreshPullRequests(urls).then(reload, error =>
      alerts.post({
        severity: 'error',
        message: `${t('batch.refreshFailed')}: ${asError(error).message}`,
      }),
    ),
  );
  if (urls.length === 0) return null;
  return (
    <Button size="small" color="primary" onClick={() => refresh.mutate()}>
      {t('batch.refresh')}
    </Button>
  );
};
