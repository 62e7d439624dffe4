import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';
import type {
  GateTerms,
  LintProblem,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TemplateLookup } from '../../domain/argo/templates/resolveTemplate';
import type { WorkflowTemplate } from '../../domain/argo/types';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { inspectConnectedTemplate } from '../../domain/pipeline/connected/inspectConnectedTemplate';
import { isListedTemplate } from '../../domain/pipeline/connected/listedTemplates';
import { describeUnsetParameters } from '../../domain/pipeline/connected/preflightConnected';
import { lintTemplate, readSafeSecrets } from '../../domain/pipeline/lint';
import { listPipelineGates } from '../../domain/pipeline/preflightPipeline';
import type { Problem } from '../../domain/pipeline/problem';
import type { GateRule } from '../../domain/rules/approval/matchApprovalRules';
import { matchStartRules } from '../../domain/rules/approval/matchStartRules';
import { previewApprovalRules } from '../../domain/rules/approval/previewApprovalRules';
import {
  computeEffectiveTerms,
  type TermsOptions,
} from '../../domain/workload/gates/terms';
import type { ConfigMap } from '../../kube/ClusterStore';
import {
  CATALOG_UNAVAILABLE,
  resolveTarget,
  type TargetResolver,
} from '../../reconciler/resolveTarget';
import { checkSubmittedMasks } from '../masking/maskParameters';

interface InspectedRun {
  termsOptions: TermsOptions;
  template: WorkflowTemplate | undefined;
  lookup: TemplateLookup;
}

/** What a run's kind of namespace says about it before it starts. */
export interface RunInspection {
  terms: GateTerms;
  /** False if the terms depend on a target that can't be resolved, so that its approvers are unknown. */
  knowsApprovers: boolean;
  /** What to do if nobody can approve. */
  approverAdvice: string;
  hasGate: boolean;
  startRules: GateRule[];
  /** The approval rules that may apply at any of its gates. */
  rules: GateRule[];
  problems: Problem[];
  warnings: string[];
  /** What may not work as the template is written. One that was applied with `kubectl` was never linted. */
  templateWarnings: LintProblem[];
}

export async function inspectEnvironmentRun(
  { termsOptions, template, lookup }: InspectedRun,
  options: {
    targets: TargetResolver;
    configMap: ConfigMap | undefined;
    credentials: BackstageCredentials | undefined;
    authors: string[];
  },
): Promise<RunInspection> {
  const { targets, configMap, credentials, authors } = options;
  const resolved = await resolveTarget(targets, {
    ...termsOptions,
    template,
    environment: configMap?.data,
    credentials,
    authors,
  });
  const problems = resolved?.problems ?? [];
  const outage = problems.find(({ code }) => code === CATALOG_UNAVAILABLE);
  // A caller can try again. A scheduled run is created anyway, and the controller makes it wait.
  if (outage && credentials) throw new ServiceUnavailableError(outage.message);
  const safeSecrets = readSafeSecrets(configMap);
  const lint = template ? lintTemplate(template, { lookup, safeSecrets }) : [];
  return {
    terms: (resolved ?? computeEffectiveTerms(termsOptions)).terms,
    knowsApprovers: problems.length === 0,
    approverAdvice:
      'Choose other approvers. If the pipeline sets them, ask its owner to change them',
    hasGate:
      template !== undefined && listPipelineGates(template, lookup).length > 0,
    startRules: [],
    rules: [],
    problems: outage ? [] : problems,
    warnings: [],
    templateWarnings: lint.filter(({ rule = '' }) =>
      /^(gate-|replaced-|secret-before-gate$)/.test(rule),
    ),
  };
}

export function inspectConnectedRun(
  { termsOptions, template, lookup }: InspectedRun,
  connection: Connection,
): RunInspection {
  const { parameters } = termsOptions.spec.orchestration;
  const withoutTemplate: RunInspection = {
    ...checkSubmittedMasks(parameters),
    terms: computeEffectiveTerms(termsOptions).terms,
    knowsApprovers: true,
    approverAdvice: `Ask an administrator to correct the approvers in agentWorkloads.connectedNamespaces${
      connection.pattern ? ", or the Namespace's owner" : ''
    }`,
    hasGate: false,
    startRules: [],
    rules: [],
    templateWarnings: [],
  };
  if (!template) return withoutTemplate;
  const ref = { kind: template.kind, name: template.metadata.name };
  const { gates, warnings } = isListedTemplate(connection, ref)
    ? inspectConnectedTemplate(connection, template, lookup)
    : { gates: [], warnings: [] };
  const startRules = matchStartRules({
    connection,
    template,
    lookup,
    parameters,
  });
  const { rules = [] } = previewApprovalRules(connection, template, lookup);
  return {
    ...withoutTemplate,
    hasGate: gates.length > 0 || startRules.length > 0,
    startRules,
    rules: [...startRules, ...rules],
    warnings: [
      ...withoutTemplate.warnings,
      ...describeUnsetParameters(connection, template, lookup, parameters),
    ],
    templateWarnings: warnings,
  };
}
