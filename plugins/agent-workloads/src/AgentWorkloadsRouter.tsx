import { type ComponentType, lazy, Suspense } from 'react';
import {
  Outlet,
  Route,
  Routes,
  useLocation,
  useParams,
} from 'react-router-dom';
import { runPathOf } from './approvals/tidyInbox';
import { useTidyInbox } from './approvals/useTidyInbox';
import { batchRouteRef } from './routes';
import { PageContent } from './shared/components/PageContent';
import { RunSkeleton } from './shared/components/RunSkeleton';
import { useLastValue } from './shared/hooks/useKept';
import { WorkloadsPage } from './workloads/WorkloadsPage';

/** A page whose code loads separately, so that the list does not wait for the drawing and for cron expressions. */
function page(load: () => Promise<ComponentType>) {
  const Page = lazy(async () => ({ default: await load() }));
  return (
    <Suspense
      fallback={
        <PageContent>
          <RunSkeleton />
        </PageContent>
      }
    >
      <Page />
    </Suspense>
  );
}

const PAGES = {
  '/launch': page(() => import('./launch/LaunchPage').then(m => m.LaunchPage)),
  '/change': page(() => import('./fields/ChangePage').then(m => m.ChangePage)),
  '/approvals': page(() =>
    import('./approvals/ApprovalsPage').then(m => m.ApprovalsPage),
  ),
  '/retry/:task': page(() =>
    import('./tasks/RetryPage').then(m => m.RetryPage),
  ),
  '/setup': page(() => import('./setup/SetupPage').then(m => m.SetupPage)),
  '/insights': page(() =>
    import('./insights/InsightsPage').then(m => m.InsightsPage),
  ),
  '/emergency-stops': page(() =>
    import('./workloads/StoppedRunsPage').then(m => m.StoppedRunsPage),
  ),
  '/batches': page(() =>
    import('./batches/BatchesPage').then(m => m.BatchesPage),
  ),
  [batchRouteRef.path]: page(() =>
    import('./batches/BatchPage').then(m => m.BatchPage),
  ),
  '/schedules': page(() =>
    import('./schedules/SchedulesPage').then(m => m.SchedulesPage),
  ),
  '/schedules/:cluster/:namespace/:name': page(() =>
    import('./schedules/SchedulePage').then(m => m.SchedulePage),
  ),
  '/:cluster/:namespace/:name/*': page(() =>
    import('./run/WorkloadPage').then(m => m.WorkloadPage),
  ),
};

/** The plugin's pages. */
export const AgentWorkloadsRouter = () => {
  const { pathname, search } = useLocation();
  useTidyInbox(runPathOf(pathname));
  const segment = useParams()['*'];
  const name = segment === '' ? 'workloads' : segment;
  const isList = name === 'workloads' || name === 'approvals';
  // The page of a run leads back to the list with its filters.
  const list = useLastValue(isList ? { name, search } : undefined);
  return (
    <Routes>
      <Route element={<Outlet context={list} />}>
        <Route path="/" element={<WorkloadsPage />} />
        {Object.entries(PAGES).map(([path, element]) => (
          <Route key={path} path={path} element={element} />
        ))}
      </Route>
    </Routes>
  );
};
