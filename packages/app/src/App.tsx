import { createApp } from '@backstage/frontend-defaults';
import catalogPlugin from '@backstage/plugin-catalog/alpha';
import { scaffolderModuleWaitingTasks } from '@agent-workloads/backstage-plugin-agent-workloads/alpha';
import { apiModule } from './api';
import { createModule } from './create';
import { docsModule } from './docs';
import { homeModule } from './home';
import { navModule } from './nav';
import { notificationsModule } from './notifications';
import { settingsModule } from './settings';
import { signInModule } from './signIn';
import { themeModule } from './theme';

/** The portal. It also loads the plugins from package.json (`app.packages: all`). */
export const app = createApp({
  features: [
    catalogPlugin,
    apiModule,
    createModule,
    docsModule,
    homeModule,
    navModule,
    notificationsModule,
    scaffolderModuleWaitingTasks,
    settingsModule,
    signInModule,
    themeModule,
  ],
});
