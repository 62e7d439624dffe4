import { InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  buildPlatformFields,
  completePlatformValues,
  fillPlaceholders,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { SharedServices } from '../environment/sharedServices';
import { assertOneChoicePerLine } from '../pipeline/assertOneChoicePerLine';
import { resolveClusterName } from '../support';
import { readTemplateVersion } from '../support/readTemplateVersion';
import { examples } from './pipelineValues.examples';

/** An environment falls back to the same group. */
const FALLBACK_APPROVERS = ['group:default/approvers'];

/** Reads from app-config what the platform requires of a pipeline's pods. Needs no access to the cluster. */
export const createPipelineValuesAction = (options: {
  shared: SharedServices;
  getDefaultApprovers?(): string[];
}) =>
  createTemplateAction({
    id: 'agent-workload:pipeline:values',
    description:
      'Returns the pod settings that the platform requires in a cluster, such as labels, node selectors and tolerations, for use in a WorkflowTemplate.',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        cluster: z =>
          z
            .string()
            .min(1)
            .describe(
              'The name of the cluster whose settings are read from `agentWorkloads.provisioning.sharedServices` in app-config.',
            ),
        namespace: z =>
          z
            .string()
            .regex(/^[-a-z0-9]{1,63}$/)
            .describe(
              "The pipeline's namespace, which replaces `{namespace}` in the platform's labels and annotations. Without it, those that need it are left out.",
            )
            .optional(),
        owner: z =>
          z
            .string()
            .describe(
              "The entity ref of the pipeline's owner, whose name replaces `{owner}` in the platform's labels and annotations. Without it, those that need it are left out.",
            )
            .optional(),
        parameters: z =>
          z
            .array(
              z
                .object({
                  name: z.string().describe("The parameter's name."),
                  type: z
                    .string()
                    .describe('Only `choice` is checked.')
                    .optional(),
                  choices: z
                    .string()
                    .describe('The choices, one per line.')
                    .optional(),
                })
                .passthrough(),
            )
            .describe(
              "The pipeline's parameters, as the form has them. The step fails if a parameter's choices are a single line with commas.",
            )
            .optional(),
      },
      output: {
        platform: z =>
          z
            .object({
              labels: z
                .record(z.string())
                .describe(
                  "The labels to add to the WorkflowTemplate's metadata.",
                ),
              spec: z
                .record(z.unknown())
                .describe(
                  "The fields to add to the WorkflowTemplate's spec, such as `nodeSelector` and `imagePullSecrets`.",
                ),
            })
            .describe(
              'The `labels` and `spec` fields, such as a node selector, that app-config sets for every pipeline in the cluster. Add them to the WorkflowTemplate that your template renders.',
            ),
        defaultApprovers: z =>
          z
            .array(z.string())
            .describe(
              'The entity refs of the approvers for a pipeline whose author names none: `agentWorkloads.defaults.approvers` in app-config, or else `group:default/approvers`.',
            ),
      },
    },
    async handler(ctx) {
      // A template without a version must fail at its first step.
      readTemplateVersion(ctx);
      assertOneChoicePerLine(ctx.input.parameters ?? []);
      const cluster = resolveClusterName(ctx.input);
      const completed = completePlatformValues(options.shared.get(cluster));
      if ('problems' in completed)
        throw new InputError(
          `The platform's values for the cluster ${cluster} are not valid. ${completed.problems.join(
            '. ',
          )}. Ask an administrator to correct agentWorkloads.provisioning.sharedServices in app-config`,
        );
      const { values } = completed;
      const filled = fillPlaceholders(values, ctx.input);
      const omitted = Object.keys({
        ...values.labels,
        ...values.annotations,
      }).filter(key => !(key in filled.labels || key in filled.annotations));
      if (omitted.length > 0)
        ctx.logger.warn(
          `The pipeline doesn't get ${omitted.join(
            ', ',
          )}, because this step has no namespace or owner. Ask an administrator to update the software template`,
        );
      ctx.output('platform', buildPlatformFields({ ...values, ...filled }));
      const approvers = options.getDefaultApprovers?.() ?? [];
      ctx.output(
        'defaultApprovers',
        approvers.length > 0 ? approvers : FALLBACK_APPROVERS,
      );
    },
  });
