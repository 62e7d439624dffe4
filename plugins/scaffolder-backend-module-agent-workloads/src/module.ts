import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import {
  scaffolderActionsExtensionPoint,
  scaffolderServiceRef,
} from '@backstage/plugin-scaffolder-node';
import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  createApplyAction,
  createApplyArgoNamespaceAction,
  createApplyTemplateAction,
  createApprovalAction,
  createDeleteEnvironmentAction,
  createEnvironmentValuesAction,
  createLaunchAction,
  createPipelineValuesAction,
  createPrepareArgoNamespaceAction,
  createPullRequestAction,
  createRecordPipelineAction,
  createShowManifestsAction,
  createTestEnvironmentAction,
  createWaitAction,
} from './actions';
import {
  keepsFiles,
  readEarlierRuns,
  repeatsSteps,
  supportsTaskRecovery,
} from './approval';
import {
  readDefaultApprovers,
  readSharedServices,
} from './environment/sharedServices';
import { RepositoryReader } from './gitops/RepositoryReader';
import { parseRepository } from './gitops/resolveRepository';
import { recheckApprovalsOnResume } from './resume/recheckApprovalsOnResume';
import { withNamesInRefusals } from './support/withNamesInRefusals';

/**
 * Adds scaffolder actions that request approvals, launch workloads, and manage pipelines and their environments.
 * @public
 */
export const scaffolderModuleAgentWorkloads = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'agent-workloads',
  register(reg) {
    reg.registerInit({
      deps: {
        actions: scaffolderActionsExtensionPoint,
        auth: coreServices.auth,
        catalog: catalogServiceRef,
        config: coreServices.rootConfig,
        database: coreServices.database,
        discovery: coreServices.discovery,
        events: eventsServiceRef,
        httpAuth: coreServices.httpAuth,
        httpRouter: coreServices.httpRouter,
        logger: coreServices.logger,
        reader: coreServices.urlReader,
        scaffolder: scaffolderServiceRef,
        scheduler: coreServices.scheduler,
      },
      async init({ actions, ...services }) {
        const { auth, catalog, config, database, discovery, scaffolder } =
          services;
        if (!repeatsSteps(config)) await recheckApprovalsOnResume(services);
        const api = new AgentWorkloadsClient({ discoveryApi: discovery });
        const backend = { api, auth };
        const shared = readSharedServices(config);
        const repositories = new RepositoryReader(config, services.reader);
        const all = [
          createApplyAction(backend),
          createApplyTemplateAction({ ...backend, catalog }),
          createApprovalAction({
            ...backend,
            catalog,
            discovery,
            scaffolder,
            defaults: Object.fromEntries(
              ['cluster', 'namespace', 'pipeline'].map(key => [
                key,
                config.getOptionalString(`agentWorkloads.approvals.${key}`),
              ]),
            ),
            keepsFiles: keepsFiles(config),
            repeatsSteps: repeatsSteps(config) || !supportsTaskRecovery(),
            readEarlierRuns: taskId => readEarlierRuns(database, taskId),
          }),
          createApplyArgoNamespaceAction(backend),
          createPrepareArgoNamespaceAction({
            ...backend,
            config,
            repositories,
          }),
          createDeleteEnvironmentAction(backend),
          createEnvironmentValuesAction({
            ...backend,
            shared,
            getDefaultApprovers: () => readDefaultApprovers(config),
            getGitProvider: repoUrl =>
              parseRepository(config, repoUrl).provider,
          }),
          createLaunchAction(backend),
          createPipelineValuesAction({
            shared,
            getDefaultApprovers: () => readDefaultApprovers(config),
          }),
          createPullRequestAction({
            ...backend,
            config,
            reader: services.reader,
            repositories,
          }),
          createRecordPipelineAction(),
          createShowManifestsAction(),
          createTestEnvironmentAction({ ...backend, catalog }),
          createWaitAction({ ...backend, catalog }),
        ];
        actions.addActions(
          ...all.map(action => withNamesInRefusals({ catalog }, action)),
        );
      },
    });
  },
});
