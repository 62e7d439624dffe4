import type { FrontendFeature } from '@backstage/frontend-plugin-api';
import * as coreStyles from '@material-ui/core/styles';
import * as styles from '@material-ui/styles';
import { createInstance } from '@module-federation/runtime';
import * as react from 'react';
import * as reactDom from 'react-dom';
import * as router from 'react-router';
import * as routerDom from 'react-router-dom';
import { renderApp } from './renderApp';

/** What a Backstage app shares with its remotes. They bundle everything else, including Backstage's libraries. */
const SHARED = {
  react,
  'react-dom': reactDom,
  'react-router': router,
  'react-router-dom': routerDom,
  '@material-ui/core/styles': coreStyles,
  '@material-ui/styles': styles,
};

async function loadPlugin(): Promise<FrontendFeature> {
  const response = await fetch('/.backstage/dynamic-features/remotes');
  const [{ remoteInfo }]: [{ remoteInfo: { name: string; entry: string } }] =
    await response.json();
  const shareConfig = { singleton: true, eager: true, requiredVersion: '*' };
  const federation = createInstance({
    name: 'app',
    remotes: [remoteInfo],
    shareStrategy: 'loaded-first',
    shared: Object.fromEntries(
      Object.entries(SHARED).map(([name, library]) => [
        name,
        { version: '1.0.0', lib: () => library, shareConfig },
      ]),
    ),
  });
  const alpha = await federation.loadRemote<{ default: FrontendFeature }>(
    `${remoteInfo.name}/alpha`,
  );
  if (!alpha) throw new Error("The export doesn't expose the alpha module.");
  return alpha.default;
}

loadPlugin().then(renderApp);
