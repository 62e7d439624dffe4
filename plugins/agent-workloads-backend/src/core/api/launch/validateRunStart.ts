import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { readPipelineApproval } from '../../domain/pipeline/floor';
import {
  findApproverWarning,
  type TermsSettings,
} from '../../domain/workload/gates/terms';
import { withRules } from '../../domain/workload/gates/gateTerms';
import type { Lineage } from '../../domain/workload/lineage';
import { preflight } from '../../domain/workload/launch/preflight';
import type { Problem } from '../../domain/pipeline/problem';
import { applySpecDefaults } from '../../domain/workload/spec';
import type { WorkflowTemplate } from '../../domain/argo/types';
import { getConnection } from '../../kube/namespaces/getConnection';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  findEnvironment,
} from '../../kube/templates';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import type { TargetResolver } from '../../reconciler/resolveTarget';
import type { ApproverValidator, Terms } from '../callers/ApproverValidator';
import {
  assertLauncher,
  type LauncherServices,
} from '../callers/assertLauncher';
import { findAuthors, type AuthorSource } from '../callers/findAuthors';
import { listAttemptAuthors } from '../../domain/gate/authors';
import { findQuorumWarning } from '../../domain/gate/quorumWarnings';
import {
  inspectConnectedRun,
  inspectEnvironmentRun,
  type RunInspection,
} from './inspectRun';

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
  /** The same, and the problems that say so. */
  approverProblems: string[];
}

/** A run that the backend is about to request. */
export interface NextRun {
  store: ClusterStore;
  workload: NewWorkload;
  /** The workload's template. */
  template: WorkflowTemplate | undefined;
  /** The requester, if known. */
  by: string | undefined;
  /** What it inherits from its schedule, or from the workload's earlier attempts. */
  lineage?: Lineage;
  /** Of the caller, who must be allowed to launch the template, and able to read the run's target. Absent at a scheduled time. */
  credentials?: BackstageCredentials;
}

/** Validates a run before the backend requests it. */
export async function validateRunStart(
  { store, workload, template, by, credentials, lineage }: NextRun,
  options: LauncherServices & {
    settings: TermsSettings;
    approverValidator: Pick<ApproverValidator, 'check'>;
    targets: TargetResolver;
    authorSources: readonly AuthorSource[];
  },
): Promise<RunStartValidation> {
  const { settings, approverValidator, targets } = options;
  const { metadata, spec } = workload;
  const { namespace } = metadata;
  const connection = getConnection(store, namespace);
  const ref = spec.orchestration.workflowTemplateRef;
  if (credentials)
    await assertLauncher(options, credentials, {
      cluster: store.name,
      namespace,
      template: ref,
    });
  const readProblem = describeUnreadableTemplates(store, namespace, ref);
  if (readProblem) throw new ServiceUnavailableError(readProblem);
  const lookup = createTemplateLookup(store, namespace);
  const configMap = findEnvironment(store, namespace);
  const termsOptions = {
    connection,
    spec: applySpecDefaults(spec),
    pipelineFloor: readPipelineApproval(template).floor,
    settings,
    requester: by,
    hasUnknownAuthor: lineage?.hasUnknownAuthor,
  };
  const authors = await findAuthors(options, {
    resource: { ...metadata, cluster: store.name },
    authors: listAttemptAuthors({ metadata }, lineage),
  });
  const run = { termsOptions, template, lookup };
  const inspection = connection
    ? inspectConnectedRun(run, connection)
    : await inspectEnvironmentRun(run, {
        targets,
        configMap,
        credentials,
        authors,
      });
  const { terms, hasGate, startRules } = inspection;
  const problems = preflight({
    workload: { spec, metadata: { ...metadata, ...PLACEHOLDER_METADATA } },
    template,
    environment: configMap?.data,
    connection,
    lookup,
    requester: by === undefined ? { kind: 'unknown' } : { kind: 'known', by },
    settings,
  });
  const approvers = await checkApprovers(
    inspection,
    {
      authors,
      unknownRequester:
        connection?.unknownRequester ?? settings.unknownRequester,
    },
    approverValidator,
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
    problems: [...problems, ...inspection.problems, ...approvers.problems],
    approverWarnings: approvers.warnings,
    approverProblems: [
      ...[...inspection.problems, ...approvers.problems]
        .filter(({ code }) => code === 'NoApprover')
        .map(({ message }) => message),
      ...approvers.warnings,
    ],
    warnings: [
      ...inspection.warnings,
      ...approvers.warnings,
      ...(hasGate ? termsWarnings : []),
      ...new Set(
        inspection.templateWarnings
          .map(({ message }) => message)
          .filter(message => !reported.includes(message)),
      ),
    ],
  };
}

/** Checks that somebody can approve at a workload's gates. Otherwise they would reject at their deadline. */
async function checkApprovers(
  inspection: RunInspection,
  people: Pick<Terms, 'authors' | 'unknownRequester'>,
  approverValidator: Pick<ApproverValidator, 'check'>,
): Promise<{ problems: Problem[]; warnings: string[] }> {
  const { hasGate, knowsApprovers, rules, approverAdvice } = inspection;
  const terms = { ...inspection.terms, rules, ...people };
  if (!hasGate || !knowsApprovers || terms.mode === 'Policy')
    return { problems: [], warnings: [] };
  let [check] = await approverValidator.check([terms]);
  // Shortly after the first startup the catalog may still be ingesting, so retry without the cache.
  if (check && !check.canBeApproved)
    [check] = await approverValidator.check([terms], true);
  if (!check || check.canBeApproved)
    return { problems: [], warnings: check?.problems ?? [] };
  const reason = check.problems.join(', ') || 'no approvers are named';
  const message = `This run could never be approved: ${reason}. ${approverAdvice}`;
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
