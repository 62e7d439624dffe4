import type { LintProblem } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../argo/types';
import { checkPipelineMetadata } from '../preflightPipeline';
import { walkPipeline } from '../walkPipeline';
import {
  type TemplateLookup,
  resolveTemplate,
} from '../../argo/templates/resolveTemplate';
import { listTemplateTasks } from '../../argo/templates/calls';
import { lintGateArtifacts } from './agentFileRules';
import { checkAnnotations } from './annotations';
import { findExceededLimit } from './bounds';
import { checkContainers } from './containers';
import { checkSeveralGates } from './severalGates';
import { checkDuplicates } from './duplicates';
import { error, warning, type LintFinding } from './finding';
import { checkGates } from './gateRules';
import { checkInputs } from './inputs';
import { isInPatch } from './parts';
import { checkReferences, type TemplateResolver } from './references';
import { checkReadSecrets, checkSecrets } from './secretsBeforeGate';
import { asWorkflowTemplate, readPipeline, type Pipeline } from './shape';
import { checkSkippedOutputs } from './skippedOutputs';
import { checkStructure } from './structure';
import { checkReplacedValues } from './replacedValues';
import { createPipelineSource } from './createPipelineSource';

export interface LintOptions {
  /** Finds other templates that the pipeline refers to. Without it, the linter reports that it can't look them up. */
  lookup?: TemplateLookup;
  /** Secrets that the environment allows before a gate. Without it, the linter reports that it does not know them. */
  safeSecrets?: readonly string[];
}

/** A longer list would help nobody. */
const MAX_PROBLEMS = 200;
const MAX_TEMPLATES = 500;
/** The linter follows the dependencies of each task to the start. With thousands of tasks, that would take minutes. */
const MAX_TASKS = 200;
const SEVERITY_ORDER = { error: 0, warning: 1 };

/**
 * Checks a WorkflowTemplate against this plugin's rules and Argo's. Returns each problem once,
 * errors first. Accepts any value and limits the work that it can cause.
 */
export function lintTemplate(
  manifest: unknown,
  options: LintOptions = {},
): LintProblem[] {
  const size = findExceededLimit(manifest);
  if (size) return [buildTooLargeFinding(size)];
  const read = readPipeline(manifest);
  if ('problems' in read) return normalizeFindings(read.problems);
  const { pipeline } = read;
  const { templates = [] } = pipeline.spec;
  const tasks = templates.flatMap(listTemplateTasks);
  if (templates.length > MAX_TEMPLATES)
    return [buildTooLargeFinding(`has more than ${MAX_TEMPLATES} templates`)];
  if (tasks.length > MAX_TASKS)
    return [buildTooLargeFinding(`has more than ${MAX_TASKS} tasks`)];
  return normalizeFindings(lintPipeline(pipeline, options).map(warnInPatch));
}

/** Argo merges a patch with the rest of the pod, so what it lacks may stand elsewhere. Pipelines with any patch stay valid. */
function warnInPatch(finding: LintFinding): LintFinding {
  return isInPatch(finding.path)
    ? { ...finding, severity: 'warning' }
    : finding;
}

function buildTooLargeFinding(reason: string): LintFinding {
  return error(
    'too-large',
    '',
    `The manifest ${reason}, so it wasn't checked. Make it smaller`,
  );
}

function lintPipeline(
  pipeline: Pipeline,
  { lookup, safeSecrets }: LintOptions,
): LintFinding[] {
  const others = createReferenceLoader(lookup);
  const template = asWorkflowTemplate(pipeline);
  const walk = walkPipeline(template, others.find);
  const resolve = createTemplateResolver(pipeline, others);
  const walked = [...checkPipelineMetadata(template), ...walk.problems].map(
    ({ rule, path, message }) => {
      if (rule !== 'unknown-reference' || lookup)
        return error(rule, path, message);
      return warning(
        rule,
        path,
        "This template of another WorkflowTemplate wasn't checked, because the namespace is unknown. Check that the template exists",
      );
    },
  );
  return [
    ...walked,
    ...others.problems,
    ...checkNamespaced(pipeline),
    ...checkDuplicates(pipeline.spec, 'spec'),
    ...checkStructure(pipeline, resolve),
    ...checkReferences(pipeline, resolve),
    ...checkSkippedOutputs(pipeline, resolve),
    ...checkInputs(pipeline, resolve),
    ...checkGates(pipeline, walk, resolve),
    ...checkSecrets(pipeline, { safeSecrets, read: others.read }),
    ...checkReadSecrets(pipeline, { safeSecrets, read: others.read }),
    ...lintGateArtifacts(pipeline, walk, resolve),
    ...checkSeveralGates(pipeline, walk, resolve),
    ...checkContainers(pipeline),
    ...checkAnnotations(pipeline),
    ...checkReplacedValues(pipeline),
  ];
}

function checkNamespaced({ kind, metadata }: Pipeline): LintFinding[] {
  return kind === 'WorkflowTemplate'
    ? []
    : [
        error(
          'kind',
          'kind',
          `${metadata.name} would belong to the whole cluster. Make it a WorkflowTemplate, or ask an administrator to apply it`,
        ),
      ];
}

interface ReferencedTemplates {
  find: TemplateLookup;
  /** Grows with each lookup. */
  problems: LintFinding[];
  /** Returns the template in the shape that the rules need. */
  read(name: string, clusterScope: boolean): Pipeline | undefined;
}

/** Reads other templates from a cluster. They may be invalid, because nobody has to lint them. */
export function createReferenceLoader(
  lookup: TemplateLookup | undefined,
): ReferencedTemplates {
  const problems: LintFinding[] = [];
  const cache = new Map<
    string,
    { pipeline: Pipeline; template: WorkflowTemplate } | undefined
  >();
  const load = (name: string, clusterScope: boolean) => {
    const key = `${clusterScope}/${name}`;
    if (cache.has(key)) return cache.get(key);
    const found = lookup?.(name, clusterScope);
    const read =
      found && findExceededLimit(found) === undefined
        ? readPipeline(found)
        : undefined;
    const other =
      read && 'pipeline' in read
        ? {
            pipeline: read.pipeline,
            template: asWorkflowTemplate(read.pipeline),
          }
        : undefined;
    if (found && !other)
      problems.push(
        error(
          'unreadable-reference',
          'spec.templates',
          `The pipeline refers to the template ${name}, but it can't be read. Lint that template to see its problems`,
        ),
      );
    cache.set(key, other);
    return other;
  };
  return {
    problems,
    find: (name, clusterScope) => load(name, clusterScope)?.template,
    read: (name, clusterScope) => load(name, clusterScope)?.pipeline,
  };
}

function createTemplateResolver(
  pipeline: Pipeline,
  others: ReferencedTemplates,
): TemplateResolver {
  const source = createPipelineSource(others.read);
  return call =>
    resolveTemplate(call, pipeline, source)?.template ??
    (call.templateRef && 'unknown');
}

/** Removes duplicates. Sorts errors first, then by path. */
function normalizeFindings(findings: readonly LintFinding[]): LintProblem[] {
  const seen = new Map(
    findings.map(finding => [`${finding.path}\n${finding.message}`, finding]),
  );
  const sorted = [...seen.values()].sort(
    (a, b) =>
      SEVERITY_ORDER[a.severity] - SEVERITY_ORDER[b.severity] ||
      a.path.localeCompare(b.path, 'en', { numeric: true }),
  );
  if (sorted.length <= MAX_PROBLEMS) return sorted;
  return [
    ...sorted.slice(0, MAX_PROBLEMS - 1),
    warning(
      'more',
      '',
      `There are ${
        sorted.length - MAX_PROBLEMS + 1
      } more problems. Correct these first`,
    ),
  ];
}
