import { useApi, useApiHolder } from '@backstage/core-plugin-api';
import type { ScaffolderApi } from '@backstage/plugin-scaffolder-common';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import type { AgentWorkloadsApi } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMemo } from 'react';
import { agentWorkloadsApiRef } from '../../api';

/** The clients with which the user updates environments. */
export interface UpdateClients {
  api: Pick<
    AgentWorkloadsApi,
    'listEnvironments' | 'getEnvironment' | 'getPipelineForm'
  >;
  scaffolder: Pick<
    ScaffolderApi,
    | 'getTemplateParameterSchema'
    | 'scaffold'
    | 'getTask'
    | 'listTasks'
    | 'streamLogs'
  >;
}

/** Undefined in an app without the scaffolder. */
export function useUpdateClients(): UpdateClients | undefined {
  const api = useApi(agentWorkloadsApiRef);
  const scaffolder = useApiHolder().get(scaffolderApiRef);
  return useMemo(() => scaffolder && { api, scaffolder }, [api, scaffolder]);
}
