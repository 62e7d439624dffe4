import { useApiHolder } from '@backstage/core-plugin-api';
import { notificationsApiRef } from '@backstage/plugin-notifications';
import { useLocation } from 'react-router-dom';
import { useWaitingCount } from '../list/useWorkloads';
import {
  useLinks,
  createLinks,
  useIsInApprovals,
} from '../shared/hooks/useLinks';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import {
  markStaleNotificationsRead,
  getRunPath,
} from './markStaleNotificationsRead';

/** Marks stale notifications as read when the inbox or the plugin's page changes. All callers share one query. */
export function useNotificationCleanup(): void {
  // Not every app has notifications.
  const inbox = useApiHolder().get(notificationsApiRef);
  // Notifications link to runs outside of Approvals.
  const links = createLinks(useLinks().workloads());
  const pathname = useRunPath();
  const waiting = useWaitingCount();
  useServerQuery(
    ['inbox', waiting, pathname.startsWith(links.workloads()) && pathname],
    async (api, options) =>
      inbox
        ? markStaleNotificationsRead(inbox, { api, links, pathname }, options)
        : 0,
    { enabled: inbox !== undefined && waiting !== undefined },
  );
}

/** The current run's path, in the form that notifications link to. */
function useRunPath(): string {
  const links = useLinks();
  const { pathname } = useLocation();
  return getRunPath(
    useIsInApprovals()
      ? pathname.replace(links.approvals(), links.workloads())
      : pathname,
  );
}
