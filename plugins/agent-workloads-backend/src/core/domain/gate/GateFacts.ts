import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { IsolatedSteps } from '../pipeline/network/isolation';
import type { PipelineId } from '../rules/autoApprovalUsage';
import type { ObjectedActions } from './objections';

/** A gate with what its run says. */
export interface JudgedGate
  extends
    PipelineId,
    Pick<
      WorkloadGate,
      'workflowUid' | 'nodeId' | 'openedAt' | 'pipelineDigest'
    > {
  input: PolicyInput;
  isolated: IsolatedSteps | undefined;
}

/** What the database and the cluster add to a gate. */
export interface GateFacts {
  input: PolicyInput;
  /** Set if a model's step may have reached the internet in spite of its labels. */
  isolationProblem: string | undefined;
  objected: ObjectedActions | undefined;
}
