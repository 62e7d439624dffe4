import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findInventoryGaps } from '../../core/api/inventory/cacheGaps';
import { summarizeGaps } from '../../core/api/inventory/patternGaps';
import { listEnvironments } from '../../core/api/inventory/Environments';
import { launchWorkload } from '../../core/api/launch/launchWorkload';
import { getWorkload } from '../../core/api/views/getWorkload';
import { FALLBACK_GATE_SECONDS } from '../../core/domain/pipeline/gateSeconds';
import { findPipelineTemplate } from '../../core/kube/templates';
import { withAuditEvent } from '../../core/runtime/audited';
import type { McpServices } from './services';
import {
  listConnectedNamespaces,
  MAX_PATTERN_NAMESPACES,
} from './listConnectedNamespaces';

/**
 * Registers actions for clients that act on behalf of people, e.g. a model over MCP. No action decides at a gate: only
 * people do. They use the same services as the routes, so each call gets the same checks as over HTTP.
 */
export function initMcp(services: McpServices): void {
  registerListEnvironments(services);
  registerGetWorkload(services);
  registerLaunchWorkload(services);
}

function registerListEnvironments({
  actionsRegistry,
  clusters,
  namespacePermissions,
}: McpServices): void {
  actionsRegistry.register({
    name: 'list-environments',
    title: 'List pipeline environments',
    description:
      'Lists the namespaces in which agent workloads run, with the pipelines of each, and whether you may launch there. If omittedNamespaces is set, use search to find the others.',
    attributes: { readOnly: true, idempotent: true },
    schema: {
      input: z =>
        z.object({
          cluster: z
            .string()
            .optional()
            .describe(
              'Lists only the environments in this cluster. Default: all clusters',
            ),
          search: z
            .string()
            .max(200)
            .optional()
            .describe(
              "Lists only the connected namespaces that have each of these words in their name, their owner or a pipeline's name. Environments are always listed",
            ),
        }),
      output: z =>
        z.object({
          environments: z.array(
            z.object({
              cluster: z.string(),
              namespace: z.string(),
              title: z.string(),
              description: z.string().optional(),
              owner: z
                .string()
                .optional()
                .describe(
                  'The entity ref of the group or user that owns the environment',
                ),
              pipelines: z
                .array(z.string())
                .describe(
                  'The names of the pipelines that can run in this environment. Pass one to launch-workload',
                ),
              mayLaunch: z
                .boolean()
                .describe(
                  'Whether you may launch at least one of these pipelines',
                ),
            }),
          ),
          connectedNamespaces: z
            .array(
              z.object({
                cluster: z.string(),
                namespace: z.string(),
                pipelines: z.array(z.string()),
                mayLaunch: z.boolean(),
              }),
            )
            .optional()
            .describe(
              "Namespaces that are not environments, but in which a team's existing Argo WorkflowTemplates can be launched as pipelines with launch-workload",
            ),
          incomplete: z
            .array(z.string())
            .optional()
            .describe('What the backend could not read, and so left out'),
          omittedNamespaces: z
            .number()
            .optional()
            .describe(
              `How many more connected namespaces match. Of those that are connected by a name pattern, at most ${MAX_PATTERN_NAMESPACES} are listed`,
            ),
        }),
    },
    async action({ input, credentials }) {
      const view = await namespacePermissions.getView(credentials);
      const environments = listEnvironments(clusters, input, view).map(
        ({ description, owner, ...environment }) => ({
          cluster: environment.cluster,
          namespace: environment.namespace,
          title: environment.title,
          ...(description && { description }),
          ...(owner && { owner }),
          pipelines: environment.pipelines,
          mayLaunch: environment.mayLaunch,
        }),
      );
      const { items, omitted } = listConnectedNamespaces(clusters, input, view);
      const incomplete = summarizeGaps(
        clusters,
        findInventoryGaps(clusters, input, view.visible),
      ).map(gap => `${gap.namespace ?? gap.cluster}: ${gap.message}`);
      return {
        output: {
          environments,
          ...(incomplete.length > 0 && { incomplete }),
          ...(items.length > 0 && { connectedNamespaces: items }),
          ...(omitted > 0 && { omittedNamespaces: omitted }),
        },
      };
    },
  });
}

function registerGetWorkload(services: McpServices): void {
  services.actionsRegistry.register({
    name: 'get-workload',
    title: 'Get an agent workload',
    description:
      'Returns the status of a workload: its phase, the gates at which it is waiting, and the reason if it failed.',
    attributes: { readOnly: true, idempotent: true },
    schema: {
      input: z =>
        z.object({
          cluster: z
            .string()
            .describe(
              'The name of the cluster, as list-environments returns it',
            ),
          namespace: z.string().describe("The workload's namespace"),
          name: z
            .string()
            .describe("The workload's name, as launch-workload returns it"),
        }),
      output: z =>
        z.object({
          phase: z
            .string()
            .describe(
              "The progress of the workload's current run: Pending, Running, Suspended (waiting for approval), Completed or Failed",
            ),
          state: z
            .string()
            .describe(
              "The state of the workload's run: Pending, Running, Suspended (waiting for approval), Completed, Failed, or Rejected if the approval was rejected or expired",
            ),
          shown: z
            .string()
            .describe(
              'The status that Backstage displays for the workload. It is the state, such as Running, or a more specific one, such as Blocked (the run or one of its steps cannot start) or Expired (nobody approved in time)',
            ),
          gateOutcome: z
            .string()
            .optional()
            .describe(
              'What Backstage displays instead of shown, if that would mislead: SentBack (an approver asked for changes), NothingApproved (approvers excluded every action) or Revoked (the approval was taken back)',
            ),
          objective: z
            .string()
            .describe(
              "The task that the workload's agent was given, in natural language",
            ),
          attempt: z
            .number()
            .describe(
              "The number of the workload's current run. It starts at 1 and increases with each rerun",
            ),
          message: z
            .string()
            .optional()
            .describe('What the workload is waiting for, or why it failed'),
          waitingGates: z
            .array(z.string())
            .describe(
              'The names of the steps at which the run is waiting for approval',
            ),
        }),
    },
    async action({ input, credentials }) {
      const detail = await getWorkload({ ...services, credentials }, input);
      return { output: toWorkloadOutput(detail) };
    },
  });
}

function registerLaunchWorkload(services: McpServices): void {
  const { actionsRegistry, auditor } = services;
  actionsRegistry.register({
    name: 'launch-workload',
    title: 'Launch an agent run',
    description:
      "Runs a pipeline on behalf of the current user. The run still pauses at its gates until the policy or approvers decide. If you get no response, call again with the same idempotencyKey, which returns the first call's workload instead of launching another.",
    // It creates something but deletes nothing.
    attributes: { readOnly: false, destructive: false, idempotent: true },
    schema: {
      input: z =>
        z.object({
          idempotencyKey: z
            .string()
            .min(8)
            .max(128)
            .describe(
              'A unique value for each launch, such as a UUID. Reuse it only to retry the same call',
            ),
          cluster: z
            .string()
            .describe(
              'The name of the cluster, as list-environments returns it',
            ),
          namespace: z
            .string()
            .describe(
              'The namespace to launch in, as list-environments returns it',
            ),
          pipeline: z
            .string()
            .describe(
              'The name of the pipeline (Argo workflow template) to run, as list-environments returns it for the namespace',
            ),
          objective: z
            .string()
            .min(1)
            .max(32_768)
            .describe('The task for the agent, in natural language'),
          targetUrls: z
            .array(z.string().max(1024))
            .max(50)
            .optional()
            .describe(
              'The websites for the agent to work on, if the pipeline takes any',
            ),
          owner: z
            .string()
            .optional()
            .describe(
              "The entity ref of the workload's owner: the current user, which is the default, or one of their groups",
            ),
          parameters: z
            .record(z.string(), z.string().max(32_768))
            .optional()
            .describe("Values for the pipeline's parameters, by name"),
        }),
      output: z =>
        z.object({
          name: z
            .string()
            .describe("The workload's name. Pass it to get-workload"),
          uid: z.string().describe("The workload's Kubernetes UID"),
          warnings: z
            .array(z.string())
            .optional()
            .describe('Possible problems that did not prevent the launch'),
        }),
    },
    async action({ input, credentials }) {
      const { idempotencyKey, cluster, namespace, pipeline, ...rest } = input;
      const event = {
        eventId: 'workload-launch',
        severityLevel: 'medium',
        meta: { cluster, namespace, name: '', pipeline, by: 'action' },
      } as const;
      const store = services.clusters.get(cluster);
      const { kind } =
        (store?.resolve(namespace, []).kind === 'connected' &&
          findPipelineTemplate(store, { namespace, pipeline })) ||
        {};
      const ref = {
        name: pipeline,
        ...(kind === 'ClusterWorkflowTemplate' && { kind }),
      };
      const launch = async () => {
        const { workload, warnings = [] } = await launchWorkload(
          { ...services, credentials },
          {
            cluster,
            namespace,
            pipeline: ref,
            ...rest,
            fallbackGateSeconds: FALLBACK_GATE_SECONDS,
          },
          idempotencyKey,
        );
        const { name, uid } = workload.metadata;
        return { name, uid, ...(warnings.length > 0 && { warnings }) };
      };
      const output = await withAuditEvent(
        auditor,
        event,
        launch,
        ({ name, uid }) => ({ name, uid }),
      );
      return { output };
    },
  });
}

function toWorkloadOutput({
  phase,
  state,
  standing,
  gateOutcome,
  objective,
  attempt,
  message,
  gates,
}: WorkloadDetail) {
  return {
    phase,
    state,
    shown: standing ?? state,
    ...(gateOutcome && { gateOutcome }),
    objective,
    attempt,
    ...(message && { message }),
    waitingGates: gates.map(({ name }) => name),
  };
}
