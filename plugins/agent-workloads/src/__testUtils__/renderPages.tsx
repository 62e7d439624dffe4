import type { Entity } from '@backstage/catalog-model';
import { identityApiRef } from '@backstage/core-plugin-api';
import {
  catalogApiRef,
  entityRouteRef,
  entityPresentationApiRef,
} from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { signalApiRef } from '@backstage/plugin-signals-react';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import type { ReactNode } from 'react';
import { Route, Routes } from 'react-router-dom';
import { RITA } from '../../dev/examples';
import { type Changes, RecordedPortal } from '../../dev/RecordedPortal';
import { agentWorkloadsApiRef } from '../api';
import { AgentWorkloadsRouter } from '../AgentWorkloadsRouter';
import { rootRouteRef, templateRouteRef } from '../routes';
import { FakeSignals } from './FakeSignals';

const createIdentityApi = (user: string) => ({
  getProfileInfo: async () => ({}),
  getCredentials: async () => ({}),
  getBackstageIdentity: async () => ({
    type: 'user' as const,
    userEntityRef: user,
    ownershipEntityRefs: [user, 'group:default/market-research'],
  }),
  signOut: async () => {},
});

/** Shows entity refs as names, so that tests need no catalog. */
const PRESENTATION = {
  forEntity: (entity: unknown) => {
    const entityRef = String(entity);
    const snapshot = { entityRef, primaryTitle: entityRef };
    return { snapshot, promise: Promise.resolve(snapshot) };
  },
};

const RISK = 'group:default/risk';
const createEntity = (kind: string, name: string, groups: string[] = []) => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind,
  metadata: { name, namespace: 'default' },
  relations: groups.map(targetRef => ({ type: 'memberOf', targetRef })),
});
const PEOPLE = [
  createEntity('Group', 'risk'),
  createEntity('Group', 'board'),
  createEntity('User', 'grace', [RISK]),
  createEntity('User', 'stranger'),
];

export type RenderedPages = {
  container: HTMLElement;
  unmount(): void;
  api: RecordedPortal;
  signals: FakeSignals;
};

/** Renders the plugin's pages at a path below `/agent-workloads`, with a backend in memory. */
export async function renderPages(
  path = '',
  options: Changes & {
    pages?: ReactNode;
    user?: string;
    entities?: Entity[];
  } = {},
): Promise<RenderedPages> {
  const {
    pages = <AgentWorkloadsRouter />,
    user = RITA,
    entities = PEOPLE,
  } = options;
  const api = new RecordedPortal(options);
  const signals = new FakeSignals();
  const rendered = await renderInTestApp(
    <TestApiProvider
      apis={[
        [agentWorkloadsApiRef, api],
        [identityApiRef, createIdentityApi(user)],
        [signalApiRef, signals],
        [entityPresentationApiRef, PRESENTATION],
        [catalogApiRef, catalogApiMock({ entities })],
      ]}
    >
      <Routes>
        <Route path="/agent-workloads/*" element={pages} />
      </Routes>
    </TestApiProvider>,
    {
      routeEntries: [`/agent-workloads${path}`],
      mountedRoutes: {
        '/agent-workloads': rootRouteRef,
        '/create/templates/:namespace/:templateName': templateRouteRef,
        '/catalog/:namespace/:kind/:name': entityRouteRef,
      },
    },
  );
  const { container, unmount } = rendered;
  return { container, unmount, api, signals };
}
