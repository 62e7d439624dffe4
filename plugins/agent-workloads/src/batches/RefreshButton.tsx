import Button from '@material-ui/core/Button';
import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/hooks/useText';
import { useRefreshPullRequests } from './useRefreshPullRequests';

/** Asks the backend to read these pull requests again. Nothing if all are merged. */
export const RefreshButton = (props: {
  pullRequests: readonly PullRequest[];
}) => {
  const t = useText();
  const urls = props.pullRequests
    .filter(({ state }) => state !== 'merged')
    .map(({ url }) => url);
  const refresh = useRefreshPullRequests(urls);
  if (urls.length === 0) return null;
  return (
    <Button size="small" color="primary" onClick={refresh}>
      {t('batch.refresh')}
    </Button>
  );
};
