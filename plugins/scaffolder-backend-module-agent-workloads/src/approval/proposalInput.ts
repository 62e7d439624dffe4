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
        "What the template's later steps will do, for approvers and the policy to review. Each entry has an `id`, a `title` and optional `parameters`, such as `{ id: db, title: Create a database, parameters: { size: small } }`.",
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
