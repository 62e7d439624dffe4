import { useApiHolder } from '@backstage/core-plugin-api';
import { notificationsApiRef } from '@backstage/plugin-notifications';
import { useLocation } from 'react-router-dom';
import { useLinks } from '../shared/hooks/useLinks';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { tidyInbox } from './tidyInbox';

/** Marks notifications as read that have no news for the user, each time `since` changes. */
export function useTidyInbox(since: string | undefined): void {
  // Not every app has notifications.
  const inbox = useApiHolder().get(notificationsApiRef);
  const links = useLinks();
  const { pathname } = useLocation();
  useServerQuery(
    ['inbox', since],
    async (api, options) =>
      inbox ? tidyInbox(inbox, { api, links, pathname }, options) : 0,
    { enabled: inbox !== undefined && since !== undefined },
  );
}
