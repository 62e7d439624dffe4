import { useApiHolder } from '@backstage/core-plugin-api';
import { notificationsApiRef } from '@backstage/plugin-notifications';
import { useLocation } from 'react-router-dom';
import {
  useLinks,
  linksBelow,
  useIsInApprovals,
} from '../shared/hooks/useLinks';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { tidyInbox, runPathOf } from './tidyInbox';

/** Marks notifications as read that have no news for the user, each time `since` changes. */
export function useTidyInbox(since: string | undefined): void {
  // Not every app has notifications.
  const inbox = useApiHolder().get(notificationsApiRef);
  // Notifications link to runs outside of Approvals.
  const links = linksBelow(useLinks().workloads());
  const pathname = useRunPath();
  useServerQuery(
    ['inbox', since],
    async (api, options) =>
      inbox ? tidyInbox(inbox, { api, links, pathname }, options) : 0,
    { enabled: inbox !== undefined && since !== undefined },
  );
}

/** The address of the open run, as notifications have it. */
export function useRunPath(): string {
  const links = useLinks();
  const { pathname } = useLocation();
  return runPathOf(
    useIsInApprovals()
      ? pathname.replace(links.approvals(), links.workloads())
      : pathname,
  );
}
