import type { ReactElement } from 'react';
import { useSidebarPinState } from '@backstage/core-components';
import {
  coreExtensionData,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import notificationsPlugin from '@backstage/plugin-notifications/alpha';

const ByDevice = (props: { phone: ReactElement; others: ReactElement }) =>
  useSidebarPinState().isMobile ? props.phone : props.others;

const page = notificationsPlugin.getExtension('page:notifications').override({
  factory(original) {
    const { reactElement } = coreExtensionData;
    const wide = original();
    const narrow = original({
      params: {
        loader: () =>
          import('./NotificationList').then(({ NotificationList }) => (
            <NotificationList />
          )),
      },
    });
    return [
      ...wide,
      reactElement(
        <ByDevice
          phone={narrow.get(reactElement)}
          others={wide.get(reactElement)}
        />,
      ),
    ];
  },
});

/** Backstage's page keeps its filters and buttons beside the text, which leaves one syllable for each line on a phone. */
export const notificationsModule = createFrontendModule({
  pluginId: 'notifications',
  extensions: [page],
});
