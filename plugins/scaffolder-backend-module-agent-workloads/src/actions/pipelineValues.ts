import { InputError } from '@backstage/errors';
import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import { completePlatformValues } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { buildPlatformFields } from '../environment/buildPlatformFields';
import type { SharedServices } from '../environment/sharedServices';
import { clusterOf } from '../support';
import { examples } from './pipelineValues.examples';

/** Reads from app-config what the platform requires of a pipeline's pods. Needs no access to the cluster. */
export const createPipelineValuesAction = (options: {
  shared: SharedServices;
}) =>
  createTemplateAction({
    id: 'agent-workload:pipeline:values',
    description:
      "Returns the platform's rules for pods in a cluster, as fields of a WorkflowTemplate",
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        cluster: z =>
          z.string().min(1).describe('Name of the cluster in app-config.yaml'),
      },
      output: {
        platform: z =>
          z
            .object({
              labels: z.record(z.string()),
              spec: z.record(z.unknown()),
            })
            .describe("What to add to the WorkflowTemplate's labels and spec"),
      },
    },
    async handler(ctx) {
      const cluster = clusterOf(ctx.input);
      const completed = completePlatformValues(options.shared.get(cluster));
      if ('problems' in completed)
        throw new InputError(
          `The platform's values for the cluster ${cluster} are not valid. ${completed.problems.join(
            '. ',
          )}. Ask an administrator to correct agentWorkloads.provisioning.sharedServices in app-config`,
        );
      ctx.output('platform', buildPlatformFields(completed.values));
    },
  });
