import '@backstage/cli/asset-types';
import ReactDOM from 'react-dom/client';
import { createApp } from '@backstage/frontend-defaults';
import {
  ApiBlueprint,
  createFrontendModule,
} from '@backstage/frontend-plugin-api';
import catalogPlugin from '@backstage/plugin-catalog/alpha';
import plugin from '../src/alpha';
import { agentWorkloadsApiRef } from '../src/api';
import { allWorkloads } from './examples';
import { listJobRuns } from './jobRuns';
import {
  allCronWorkflows,
  allJobs,
  aNightlyCronWorkflow,
  aNightlyJob,
  listSlowingRuns,
  listTimes,
  THREE_MISSING,
} from './jobs';
import { RecordedPortal } from './RecordedPortal';
import { allRepairs } from './repairs';
import { signedIn } from './signedIn';
import { anOutsideRun } from './outsideRun';

const repairs = allRepairs();

/** Shows the pages with recorded answers, without a cluster or a backend. */
const recordedPortal = createFrontendModule({
  pluginId: 'agent-workloads',
  extensions: [
    ApiBlueprint.make({
      params: defineParams =>
        defineParams({
          api: agentWorkloadsApiRef,
          deps: {},
          factory: () =>
            new RecordedPortal({
              ...repairs,
              workloads: [
                ...allWorkloads(Date.now()),
                ...listJobRuns(Date.now()),
                ...repairs.workloads,
                ...listSlowingRuns('export', 1000).slice(1),
                ...listSlowingRuns('resize-images', 30, 'Template'),
              ],
              outsideRun: anOutsideRun(),
              cronWorkflows: [...allCronWorkflows(), aNightlyCronWorkflow()],
              jobs: [...allJobs(), aNightlyJob()],
              answers: new Map([
                ...repairs.answers,
                [
                  '/jobs/embedded/infra/CronWorkflow/nightly-etl/times',
                  { items: listTimes(30, 24, THREE_MISSING) },
                ],
              ]),
            }),
        }),
    }),
  ],
});

const user = createFrontendModule({ pluginId: 'app', extensions: [signedIn] });

const app = createApp({
  features: [catalogPlugin, plugin, recordedPortal, user],
});
const root = document.getElementById('root');
if (!root) {
  throw new Error('The page has no element with the id "root"');
}
ReactDOM.createRoot(root).render(app.createRoot());
