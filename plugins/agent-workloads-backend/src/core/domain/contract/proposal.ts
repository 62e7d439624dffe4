import type { Proposal } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export {
  actionSchema,
  MAX_PROPOSAL_BYTES,
  parseProposal,
  proposalSchema,
  type Proposal,
  type ProposalReading,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** True if there is nothing to decide. */
export function isEmptyProposal({ actions, questions = [] }: Proposal) {
  return actions.length + questions.length === 0;
}
