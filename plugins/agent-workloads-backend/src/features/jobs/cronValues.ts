import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createRunMask } from '../../core/api/masking/createRunMask';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { maskRunParameters } from '../../core/api/views/showParameters';
import type { Workflow } from '../../core/domain/argo/types';
import { withoutMalformedFields } from '../../core/domain/argo/withoutMalformedFields';
import { isRecord } from '../../core/domain/isRecord';
import { listRunParameters } from '../../core/domain/run/runParameters';
import { truncate } from '../../core/domain/text';
import { createTemplateLookup } from '../../core/kube/templates';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { JobServices } from './services';
import type { LiveCron } from './LiveJob';

type Parameter = NonNullable<CronWorkflowView['parameters']>[number];

const MAX_PROBLEM_LENGTH = 2000;
const MALFORMED =
  'Its parameters are malformed. Check it with `argo cron lint`.';

/** The secrets to mask in a namespace, or why the caller gets no values. */
export type ValueAccess = { secrets: string[] } | { problem: string };

export async function getValueAccess(
  context: CallContext<JobServices>,
  values: AllowedWorkloads,
  { resource }: LiveCron,
): Promise<ValueAccess> {
  const problem = values.findRefusal(resource, 'read these values');
  if (problem) return { problem };
  return context.getSecrets(resource).then(
    secrets => ({ secrets }),
    () => ({
      problem: "The values can't be shown right now. Try again in a moment",
    }),
  );
}

/** Argo's error can quote values, so it is protected like them. */
export function showArgoError(
  live: LiveCron,
  message: string,
  access: ValueAccess,
): string {
  if ('problem' in access)
    return `Argo can't submit it, and its error can quote values. ${access.problem}`;
  const { parameters } = listValues(live);
  if (!parameters) return `Argo can't submit it. ${MALFORMED}`;
  const mask = createRunMask(access.secrets, parameters);
  return truncate(mask(message), MAX_PROBLEM_LENGTH);
}

export function showCronParameters(
  live: LiveCron,
  access: ValueAccess,
): Pick<CronWorkflowView, 'parameters' | 'parametersProblem'> {
  if ('problem' in access) return { parametersProblem: access.problem };
  const { parameters, lacksDefaults } = listValues(live);
  if (!parameters) return { parametersProblem: MALFORMED };
  const mask = createRunMask(access.secrets, parameters);
  return {
    parameters: maskRunParameters(parameters, mask),
    ...(lacksDefaults && {
      parametersProblem:
        "The template's defaults aren't shown, because Backstage can't read the template.",
    }),
  };
}

function listValues({ store, cron }: LiveCron): {
  parameters?: Parameter[];
  lacksDefaults: boolean;
} {
  const { workflowSpec } = cron.spec ?? {};
  // It stands for the Workflows that Argo creates, so that the rules for runs apply.
  const run = withoutMalformedFields({
    apiVersion: cron.apiVersion,
    kind: 'Workflow',
    metadata: cron.metadata,
    spec: isRecord(workflowSpec) ? workflowSpec : {},
  });
  // Otherwise, the template's defaults would pass for its values.
  if (cron.spec?.workflowSpec?.arguments && !run.spec.arguments)
    return { lacksDefaults: false };
  const { name, clusterScope = false } = run.spec.workflowTemplateRef ?? {};
  const template =
    name &&
    createTemplateLookup(store, run.metadata.namespace)(name, clusterScope);
  const merged = template ? withTemplate(run, template.spec) : run;
  return {
    parameters: readParameters(merged),
    lacksDefaults: Boolean(name) && !template,
  };
}

/** Argo's minimal CRDs accept fields of any type, and one such CronWorkflow must not break the list for everybody. */
function readParameters(run: Workflow): Parameter[] | undefined {
  try {
    const parameters = listRunParameters(run, {}) ?? [];
    const areNamed = parameters.every(({ name }) => typeof name === 'string');
    return areNamed ? parameters : undefined;
  } catch {
    return undefined;
  }
}

/** A run gets the template's arguments, and the CronWorkflow's own take precedence. */
function withTemplate(run: Workflow, template: Workflow['spec']): Workflow {
  const { spec } = withoutMalformedFields({ ...run, spec: template });
  const parameters = [spec, run.spec].flatMap(
    each => each.arguments?.parameters ?? [],
  );
  const entrypoint = run.spec.entrypoint ?? spec.entrypoint;
  return { ...run, spec: { ...spec, entrypoint, arguments: { parameters } } };
}
