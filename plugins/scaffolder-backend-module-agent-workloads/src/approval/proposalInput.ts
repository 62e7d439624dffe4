import proposal from '@agent-workloads/backstage-plugin-agent-workloads-common/schemas/proposal.json';
import type { z as zod } from 'zod/v3';

type Fields = Record<string, { description?: string }>;

/**
 * Describes an object of a proposal to authors of templates. It accepts every value: the portal's own check says better
 * what is wrong, and Backstage would refuse the input before.
 */
const described = (z: typeof zod, fields: Fields) =>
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
      .array(described(z, actions.items.properties))
      .min(1)
      .describe('What the next steps do, as shown to approvers'),
  questions: (z: typeof zod) =>
    z
      .array(
        described(
          z,
          Object.assign(
            {},
            ...questions.items.oneOf.map(one => one.properties),
          ),
        ),
      )
      .describe('Questions that approvers must answer')
      .optional(),
};
