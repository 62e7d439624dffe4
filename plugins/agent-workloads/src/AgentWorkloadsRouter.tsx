import { type ComponentType, lazy, Suspense, type JSX } from 'react';
import {
  Outlet,
  Route,
  Routes,
  useLocation,
  useParams,
} from 'react-router-dom';
import { useTidyInbox, useRunPath } from './approvals/useTidyInbox';
import { type MainTab, MAIN_TABS, MainTabs } from './list/MainTabs';
import { batchRouteRef } from './routes';
import { PageContent } from './shared/components/PageContent';
import { RunSkeleton } from './shared/components/RunSkeleton';
import { useLastValue } from './shared/hooks/useKept';
import { APPROVAL_PATH } from './shared/hooks/useLinks';
import { WorkloadsPage } from './workloads/WorkloadsPage';

/** A page whose code loads separately, so that the list does not wait for the drawing and for cron expressions. */
function page(load: () => Promise<ComponentType>) {
  const Page = lazy(async () => ({ default: await load() }));
  return (
    <Suspense fallback={<RunSkeleton />}>
      <Page />
    </Suspense>
  );
}

const TABS: Record<MainTab, JSX.Element> = {
  workloads: <WorkloadsPage />,
  approvals: page(() =>
    import('./approvals/ApprovalsPage').then(m => m.ApprovalsPage),
  ),
  schedules: page(() =>
    import('./schedules/SchedulesPage').then(m => m.SchedulesPage),
  ),
  batches: page(() => import('./batches/BatchesPage').then(m => m.BatchesPage)),
  pipelines: page(() =>
    import('./pipelines/PipelinesPage').then(m => m.PipelinesPage),
  ),
  insights: page(() =>
    import('./insights/InsightsPage').then(m => m.InsightsPage),
  ),
  setup: page(() => import('./setup/SetupPage').then(m => m.SetupPage)),
};

const workloadPage = page(() =>
  import('./run/WorkloadPage').then(m => m.WorkloadPage),
);

const PAGES = {
  '/launch': page(() => import('./launch/LaunchPage').then(m => m.LaunchPage)),
  '/change': page(() => import('./fields/ChangePage').then(m => m.ChangePage)),

  '/retry/:task': page(() =>
    import('./tasks/RetryPage').then(m => m.RetryPage),
  ),

  '/emergency-stops': page(() =>
    import('./workloads/StoppedRunsPage').then(m => m.StoppedRunsPage),
  ),

  [batchRouteRef.path]: page(() =>
    import('./batches/BatchPage').then(m => m.BatchPage),
  ),
  '/pipelines/:cluster/:namespace/:name/:tab': page(() =>
    import('./pipelines/PipelinePage').then(m => m.PipelinePage),
  ),
  '/schedules/:cluster/:namespace/:name': page(() =>
    import('./schedules/SchedulePage').then(m => m.SchedulePage),
  ),
  [APPROVAL_PATH]: workloadPage,
  '/:cluster/:namespace/:name/*': workloadPage,
};

/** The plugin's pages. */
export const AgentWorkloadsRouter = () => {
  const { search } = useLocation();
  useTidyInbox(useRunPath());
  const segment = useParams()['*'];
  const name = segment === '' ? 'workloads' : segment;
  const isList = name === 'workloads' || name === 'approvals';
  // The page of a run leads back to the list with its filters.
  const list = useLastValue(isList ? { name, search } : undefined);
  return (
    <Routes>
      <Route
        element={
          <PageContent>
            <Outlet context={list} />
          </PageContent>
        }
      >
        {MAIN_TABS.map(tab => (
          <Route
            key={tab}
            path={tab === 'workloads' ? '/' : `/${tab}`}
            element={<MainTabs value={tab}>{TABS[tab]}</MainTabs>}
          />
        ))}
        {Object.entries(PAGES).map(([path, element]) => (
          <Route key={path} path={path} element={element} />
        ))}
      </Route>
    </Routes>
  );
};
