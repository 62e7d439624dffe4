import type { JobRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ComponentType, JSX } from 'react';
import {
  Outlet,
  Route,
  Routes,
  useLocation,
  useParams,
} from 'react-router-dom';
import { useNotificationCleanup } from './approvals/useNotificationCleanup';
import { MainTabs } from './list/MainTabs';
import { type MainTab, MAIN_TABS } from './list/useMainTabs';
import { batchRouteRef } from './routes';
import { PageContent } from './shared/components/PageContent';
import { RunSkeleton } from './shared/components/RunSkeleton';
import { UnknownPage } from './shared/components/UnknownPage';
import { useLastValue } from './shared/hooks/useStableValue';
import { APPROVAL_PATH } from './shared/hooks/useLinks';
import { lazyPart } from './shared/lazy/lazyPart';
import { WorkloadsPage } from './workloads/WorkloadsPage';

/** Loads a page lazily, so that the workload list doesn't wait for the graph and cron libraries. */
function lazyPage(load: () => Promise<ComponentType>) {
  const Page = lazyPart(load, { loading: () => <RunSkeleton /> });
  return <Page />;
}

const TABS: Record<MainTab, JSX.Element> = {
  workloads: <WorkloadsPage />,
  approvals: lazyPage(() =>
    import('./approvals/ApprovalsPage').then(m => m.ApprovalsPage),
  ),
  schedules: lazyPage(() =>
    import('./schedules/JobsPage').then(m => m.JobsPage),
  ),
  pipelines: lazyPage(() =>
    import('./pipelines/PipelinesPage').then(m => m.PipelinesPage),
  ),
  insights: lazyPage(() =>
    import('./insights/InsightsPage').then(m => m.InsightsPage),
  ),
};

const loadWorkloadPage = () =>
  import('./run/WorkloadPage').then(m => m.WorkloadPage);
const workloadPage = lazyPage(loadWorkloadPage);

const jobPage = (kind: JobRef['kind']) =>
  lazyPage(async () => {
    const { JobPage } = await import('./schedules/JobPage');
    return () => <JobPage kind={kind} />;
  });

const PAGES = {
  '/launch': lazyPage(async () => {
    const { LaunchPage } = await import('./launch/LaunchPage');
    // The run's page loads while the user fills in the form. If that fails, opening it tries again.
    loadWorkloadPage().catch(() => {});
    return LaunchPage;
  }),
  '/change': lazyPage(() =>
    import('./fields/ChangePage').then(m => m.ChangePage),
  ),

  '/pipelines/update': lazyPage(() =>
    import('./pipelines/updates/UpdateAllPage').then(m => m.UpdateAllPage),
  ),

  '/manifests/:task': lazyPage(() =>
    import('./tasks/ManifestsPage').then(m => m.ManifestsPage),
  ),

  '/retry/:task': lazyPage(() =>
    import('./tasks/RetryPage').then(m => m.RetryPage),
  ),

  '/setup': lazyPage(() => import('./setup/SetupPage').then(m => m.SetupPage)),
  '/emergency-stops': lazyPage(() =>
    import('./workloads/StoppedRunsPage').then(m => m.StoppedRunsPage),
  ),

  [batchRouteRef.path]: lazyPage(() =>
    import('./batches/BatchPage').then(m => m.BatchPage),
  ),
  '/pipelines/:cluster/:namespace/:name/:tab': lazyPage(() =>
    import('./pipelines/PipelinePage').then(m => m.PipelinePage),
  ),
  '/schedules/:cluster/:namespace/:name': jobPage('Schedule'),
  '/cron-workflows/:cluster/:namespace/:name': jobPage('CronWorkflow'),
  '/templates/:cluster/:namespace/:name': jobPage('Template'),
  [APPROVAL_PATH]: workloadPage,
  '/:cluster/:namespace/:name/*': workloadPage,
  '*': <UnknownPage />,
};

/** The plugin's pages. */
export const AgentWorkloadsRouter = () => {
  const { search } = useLocation();
  useNotificationCleanup();
  const segment = useParams()['*'];
  const name = segment === '' ? 'workloads' : segment;
  const isList = name === 'workloads' || name === 'approvals';
  // Lets a run's back link restore the list's filters.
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
