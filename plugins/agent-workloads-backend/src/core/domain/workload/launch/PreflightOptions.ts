import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../argo/types';
import { type TemplateLookup } from '../../argo/templates/resolveTemplate';
import type { Requester } from '../seals/launch';
import type { DomainSettings } from '../settings';
import type { Connection } from '../../pipeline/connected/Connection';

/** What the backend knows before a run starts. */
export interface PreflightOptions {
  workload: Pick<AgentWorkload, 'spec' | 'metadata'>;
  template?: WorkflowTemplate;
  /** Why `template` may be missing or outdated. */
  readProblem?: string;
  /** Data of the environment's ConfigMap. Undefined if the namespace is no environment. */
  environment?: Readonly<Record<string, string>>;
  /** Set in a connected namespace. */
  connection?: Connection;
  lookup: TemplateLookup;
  requester: Requester;
  settings: Pick<DomainSettings, 'unknownRequester'>;
}
