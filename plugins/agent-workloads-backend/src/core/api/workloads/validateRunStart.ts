import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type {
  GateTerms,
  LintProblem,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { readPipelineApproval } from '../../domain/pipeline/floor';
import {
  computeEffectiveTerms,
  findApproverWarning,
  type TermsSettings,
} from '../../domain/workload/gates/terms';
import { withRules } from '../../domain/workload/gates/gateTerms';
import { lintTemplate, readSafeSecrets } from '../../domain/pipeline/lint';
import { preflight } from '../../domain/workload/launch/preflight';
import type { Problem } from '../../domain/pipeline/problem';
import { listPipelineGates } from '../../domain/pipeline/preflightPipeline';
import { applySpecDefaults } from '../../domain/workload/spec';
import type { TemplateLookup } from '../../domain/argo/templates/resolveTemplate';
import type { WorkflowTemplate } from '../../domain/argo/types';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  findEnvironment,
} from '../../kube/templates';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import {
  CATALOG_UNAVAILABLE,
  resolveTarget,
  type TargetResolver,
} from '../../reconciler/resolveTarget';
import { checkSubmittedMasks } from '../masking/maskParameters';
import type { ApproverValidator } from './ApproverValidator';
import {
  assertAuthorIsLauncher,
  assertLauncher,
  type LauncherServices,
} from './assertLauncher';
import { findAuthors, type AuthorSource } from './findAuthors';
import { findQuorumWarning } from '../../domain/gate/quorumWarnings';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { previewApprovalRules } from '../../domain/rules/approval/previewApprovalRules';
import { isListedTemplate } from '../../domain/pipeline/connected/listedTemplates';
import { inspectConnectedTemplate } from '../../domain/pipeline/connected/inspectConnectedTemplate';
import { describeUnsetParameters } from '../../domain/pipeline/connected/preflightConnected';
import { matchStartRules } from '../../domain/rules/approval/matchStartRules';

/** The API server sets these fields on creation. */
const PLACEHOLDER_METADATA = {
  uid: '',
  resourceVersion: '',
  creationTimestamp: '',
};

export interface RunStartValidation {
  terms: GateTerms;
  hasGate: boolean;
  /** Set if the run would wait at a start gate. */
  startGate?: GateTerms;
  /** Who wrote what it runs, and so can't approve it. */
  authors: string[];
  /** Why the run would not start, or could never pass its gates. */
  problems: Problem[];
  /** Problems that do not prevent the run. */
  warnings: string[];
  /** Those of the warnings that say who is missing at its gates. */
  approverWarnings: string[];
}

/** A run that the backend is about to request. */
export interface NextRun {
  store: ClusterStore;
  workload: NewWorkload;
  /** The workload's template. */
  template: WorkflowTemplate | undefined;
  /** The requester, if known. */
  by: string | undefined;
  /** Set for a retry: who chose its values. */
  authors?: readonly string[];
  /** Of the caller, who must be among the template's launchers, and able to read the run's target. Absent at a scheduled time. */
  credentials?: BackstageCredentials;
}

/** Validates a run before the backend requests it. */
export async function validateRunStart(
  { store, workload, template, by, credentials, authors: known = [] }: NextRun,
  options: LauncherServices & {
    settings: TermsSettings;
    approverValidator: Pick<ApproverValidator, 'check'>;
    targets: TargetResolver;
    authorSources: readonly AuthorSource[];
  },
): Promise<RunStartValidation> {
  const { settings, approverValidator } = options;
  const { metadata, spec } = workload;
  const { namespace } = metadata;
  const connection = store.connections.get(namespace);
  const ref = spec.orchestration.workflowTemplateRef;
  if (credentials) await assertLauncher(options, credentials, connection, ref);
  // A schedule from kubectl has no author, and is bound only by RBAC.
  else if (by) await assertAuthorIsLauncher(options, by, connection, ref);
  const readProblem = describeUnreadableTemplates(store, namespace, ref);
  if (readProblem) throw new ServiceUnavailableError(readProblem);
  const lookup = createTemplateLookup(store, namespace);
  const configMap = findEnvironment(store, namespace);
  const environment = configMap?.data;
  const termsOptions = {
    connection,
    spec: applySpecDefaults(spec),
    pipelineFloor: readPipelineApproval(template).floor,
    settings,
    requester: by,
  };
  const authors = [
    ...known,
    ...(await findAuthors(options, store.name, metadata)),
  ];
  const resolved = connection
    ? undefined
    : await resolveTarget(options.targets, {
        ...termsOptions,
        template,
        environment,
        credentials,
        authors,
      });
  const { terms } = resolved ?? computeEffectiveTerms(termsOptions);
  const targetProblems = resolved?.problems ?? [];
  const outage = targetProblems.find(
    ({ code }) => code === CATALOG_UNAVAILABLE,
  );
  // A caller can try again. A scheduled run is created anyway, and the controller makes it wait.
  if (outage && credentials) throw new ServiceUnavailableError(outage.message);
  const problems = preflight({
    workload: { spec, metadata: { ...metadata, ...PLACEHOLDER_METADATA } },
    template,
    environment,
    connection,
    lookup,
    requester: by === undefined ? { kind: 'unknown' } : { kind: 'known', by },
    settings,
  });
  const { gates, warnings } = inspectTemplate(
    template,
    lookup,
    connection,
    readSafeSecrets(configMap),
  );
  const { parameters } = spec.orchestration;
  const startRules =
    connection && template
      ? matchStartRules({ connection, template, lookup, parameters })
      : [];
  const hasGate = gates.length > 0 || startRules.length > 0;
  const rules = [
    ...startRules,
    ...((connection &&
      template &&
      previewApprovalRules(connection, template, lookup).rules) ??
      []),
  ];
  const approvers =
    targetProblems.length > 0
      ? { problems: outage ? [] : targetProblems, warnings: [] }
      : await checkApprovers(
          { hasGate, connection, terms: { ...terms, rules, authors } },
          approverValidator,
        );
  const masks = checkSubmittedMasks(
    connection && spec.orchestration.parameters,
  );
  const reported = problems.map(({ message }) => message);
  const termsWarnings = [
    findApproverWarning(spec.approval?.approvers, terms),
    findQuorumWarning(terms),
  ].flatMap(warning => warning ?? []);
  return {
    terms,
    hasGate,
    ...(startRules.length > 0 && { startGate: withRules(terms, startRules) }),
    authors,
    problems: [...problems, ...masks.problems, ...approvers.problems],
    approverWarnings: approvers.warnings,
    warnings: [
      ...masks.warnings,
      ...(connection && template
        ? describeUnsetParameters(connection, template, lookup, parameters)
        : []),
      ...approvers.warnings,
      ...(hasGate ? termsWarnings : []),
      ...new Set(
        warnings
          .map(({ message }) => message)
          .filter(message => !reported.includes(message)),
      ),
    ],
  };
}

/** A pipeline applied with `kubectl` was never linted, so the requester learns what may not work as it is written. */
function inspectTemplate(
  template: WorkflowTemplate | undefined,
  lookup: TemplateLookup,
  connection: Connection | undefined,
  safeSecrets: readonly string[],
): { gates: string[]; warnings: LintProblem[] } {
  const nothing = { gates: [], warnings: [] };
  if (!template) return nothing;
  if (connection)
    return isListedTemplate(connection, {
      kind: template.kind,
      name: template.metadata.name,
    })
      ? inspectConnectedTemplate(connection, template, lookup)
      : nothing;
  return {
    gates: listPipelineGates(template, lookup),
    warnings: lintTemplate(template, { lookup, safeSecrets }).filter(
      ({ rule = '' }) => /^(gate-|replaced-|secret-before-gate$)/.test(rule),
    ),
  };
}

/** Checks that somebody can approve at a workload's gates. Otherwise they would reject at their deadline. */
async function checkApprovers(
  {
    hasGate,
    terms,
    connection,
  }: {
    hasGate: boolean;
    terms: GateTerms & { authors: readonly string[] };
    connection: Connection | undefined;
  },
  approverValidator: Pick<ApproverValidator, 'check'>,
): Promise<{ problems: Problem[]; warnings: string[] }> {
  if (!hasGate || terms.mode === 'Policy')
    return { problems: [], warnings: [] };
  let [check] = await approverValidator.check([terms]);
  // Shortly after the first startup the catalog may still be ingesting, so retry without the cache.
  if (check && !check.canBeApproved)
    [check] = await approverValidator.check([terms], true);
  if (!check || check.canBeApproved)
    return { problems: [], warnings: check?.problems ?? [] };
  const reason = check.problems.join(', ') || 'no approvers are named';
  const advice = connection
    ? 'Ask an administrator to correct the approvers in agentWorkloads.connectedNamespaces'
    : "Choose other approvers. If the pipeline's approval floor sets them, ask its owner to change them";
  const message = `This run could never be approved: ${reason}. ${advice}`;
  const field = 'spec.approval.approvers';
  return { problems: [{ code: 'NoApprover', field, message }], warnings: [] };
}

/** Throws an error with all problems. */
export function assertNoProblems(
  problems: readonly Problem[],
  messagePrefix: string,
): void {
  if (problems.length === 0) return;
  const reasons = problems.map(({ field, message }) =>
    field ? `${field}: ${message}` : message,
  );
  throw new InputError(`${messagePrefix}. ${reasons.join('. ')}`);
}
