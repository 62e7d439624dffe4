import { ConfigReader } from '@backstage/config';
import { ProxiedSignInPage } from '@backstage/core-components';
import { createApp } from '@backstage/frontend-defaults';
import {
  createFrontendModule,
  type FrontendFeature,
} from '@backstage/frontend-plugin-api';
import { SignInPageBlueprint } from '@backstage/plugin-app-react';
import catalog from '@backstage/plugin-catalog/alpha';
import ReactDOM from 'react-dom/client';

const headers = { 'x-development-user': 'user:default/adam' };
const signInPage = SignInPageBlueprint.make({
  params: {
    loader: async () => props => (
      <ProxiedSignInPage {...props} provider="development" headers={headers} />
    ),
  },
});

/** Renders an app with this plugin, signed in as the approver. */
export function renderApp(plugin: FrontendFeature): void {
  const baseUrl = window.location.origin;
  const config = new ConfigReader({
    app: { title: 'Portal', baseUrl },
    backend: { baseUrl },
  });
  const app = createApp({
    features: [
      catalog,
      plugin,
      createFrontendModule({ pluginId: 'app', extensions: [signInPage] }),
    ],
    advanced: { configLoader: async () => ({ config }) },
  });
  const root = document.body.appendChild(document.createElement('div'));
  ReactDOM.createRoot(root).render(app.createRoot());
}
