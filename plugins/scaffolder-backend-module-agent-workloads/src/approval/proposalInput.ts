import proposal from '@agent-workloads/backstage-plugin-agent-workloads-common/schemas/proposal.json';
import type { z as zod } from 'zod/v3';

type Fields = Record<string, { description?: string }>;

/**
 * Documents the fields of a proposal object for template authors, without validating them. Otherwise Backstage
 * would reject the input before `parseProposal` can give a clearer message.
 */
const describeFields = (z: typeof zod, fields: Fields) =>
  z
    .object(
      Object.fromEntries(
        Object.entries(fields).map(([name, { description = '' }]) => [
          name,
          z.unknown().describe(description),
        ]),
      ),
    )
    .passthrough();

const { actions, questions } = proposal.properties;

/** The inputs of a template action that are parts of a proposal. */
export const proposalInput = {
  actions: (z: typeof zod) =>
    z
      .array(describeFields(z, actions.items.properties))
      .min(1)
      .describe(
        'The actions to approve. They tell approvers and the policy what the later steps will do.',
      ),
  questions: (z: typeof zod) =>
    z
      .array(
        describeFields(
          z,
          Object.assign(
            {},
            ...questions.items.oneOf.map(variant => variant.properties),
          ),
        ),
      )
      .describe(
        'Questions that approvers must answer. Later steps read the answers from the `answers` output.',
      )
      .optional(),
};
