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
  markViewedNotificationsRead,
  getRunPath,
} from './markStaleNotificationsRead';

/** Marks notifications as read when the inbox changes or a run's page opens. All callers share the queries. */
export function useNotificationCleanup(): void {
  // Not every app has notifications.
  const inbox = useApiHolder().get(notificationsApiRef);
  // Notifications link to runs outside of Approvals.
  const links = createLinks(useLinks().workloads());
  const pathname = useRunPath();
  const waiting = useWaitingCount();
  useServerQuery(
    ['inbox', waiting],
    async (api, options) =>
      inbox && waiting !== undefined
        ? markStaleNotificationsRead(inbox, { api, links, waiting }, options)
        : 0,
    { enabled: inbox !== undefined && waiting !== undefined },
  );
  // A run's path has its cluster, namespace and name. No list has as many parts.
  const isRunPage =
    pathname.startsWith(`${links.workloads()}/`) &&
    pathname.split('/').length > 4;
  useServerQuery(
    ['inbox', waiting, pathname],
    async () => (inbox ? markViewedNotificationsRead(inbox, pathname) : 0),
    { enabled: inbox !== undefined && waiting !== undefined && isRunPage },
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
