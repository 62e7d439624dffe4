import { listMountedFiles, PROPOSAL_ARTIFACT } from '../../contract/runFiles';
import { findReachable } from '../../findReachable';
import { planSteps, type PlannedStep } from '../plannedSteps';
import type { PipelineWalkResult } from '../walkPipeline';
import { warning, type LintFinding } from './finding';
import type { TemplateResolver } from './references';
import { asWorkflowTemplate, type Pipeline } from './shape';

const ONE_GATE =
  'To require several teams for one proposal, use one gate with approval.mustInclude';

/** Finds gates that look as if they all had to agree, but don't. */
export function checkSeveralGates(
  pipeline: Pipeline,
  { gates: names, templates }: Pick<PipelineWalkResult, 'gates' | 'templates'>,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  if (names.length < 2) return [];
  const { spec } = asWorkflowTemplate(pipeline);
  const all = [...templates];
  const plan = planSteps(spec, ({ template, templateRef }) => {
    const target: unknown = resolveTemplate({ template, templateRef });
    return all.find(candidate => candidate === target);
  });
  const byPath = new Map(plan.map(step => [step.path, step]));
  const before = ({ after }: PlannedStep) =>
    [...findReachable(after, path => byPath.get(path)?.after ?? [])].flatMap(
      path => byPath.get(path) ?? [],
    );
  const isProposer = (step: PlannedStep) =>
    all.some(
      ({ name, outputs }) =>
        name === step.template &&
        outputs?.artifacts?.some(
          artifact => artifact.name === PROPOSAL_ARTIFACT,
        ),
    );
  const gates = plan
    .filter(({ kind }) => kind === 'gate')
    .map(gate => {
      const earlier = before(gate);
      const decided = new Set(
        earlier.filter(({ kind }) => kind === 'gate').flatMap(before),
      );
      const proposers = earlier.filter(isProposer);
      return {
        name: gate.task,
        shows: proposers.find(step => !decided.has(step)),
        isAfterProposal: proposers.length > 0,
      };
    });
  const mounted = listMountedFiles(spec, templates);
  return gates.flatMap((gate, index) => {
    const { name, shows } = gate;
    const warn = (rule: string, message: string) =>
      warning(rule, 'spec.templates', message);
    const isRead = (candidate: { name: string }) =>
      mounted.has(`approved-${candidate.name}`);
    const earlier = gates.slice(0, index);
    if (isRead(gate) && earlier.some(other => other.name === name))
      return warn(
        'gate-name-repeated',
        `Several gates are called ${name}, so their approvals share one ConfigMap, and the run can't continue after the second one. Give each gate's task its own name`,
      );
    if (!shows && gate.isAfterProposal)
      return warn(
        'gate-shows-no-proposal',
        `The gate ${name} shows no actions, because an earlier gate has decided about the proposal. Actions with "use" run before it opens, and its approved.json has none. ${ONE_GATE}`,
      );
    const twin = shows && earlier.find(other => other.shows === shows);
    return twin && (isRead(gate) || isRead(twin))
      ? warn(
          'gates-share-proposal',
          `The gates ${twin.name} and ${name} show the same proposal, but each approved.json has only the edits and exclusions of its own gate. A step that needs both approvals must compare both files. ${ONE_GATE}`,
        )
      : [];
  });
}
