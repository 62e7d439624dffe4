import {
  mountedFiles,
  readsApprovals,
  wrongApprovalMount,
} from '../../contract/runFiles';
import { RESULT } from '../../contract/result';
import { EVIDENCE, PROPOSAL } from '../../gate/evidence';
import { tasksOf, type Walk } from '../walkPipeline';
import { error, warning, type LintFinding } from './finding';
import { endsAtGate, templatesOf } from './parts';
import type { CallTarget } from './references';
import { asWorkflowTemplate, type Pipeline } from './shape';

/** Names of output artifacts that the portal reads itself. */
const MEANINGFUL = [PROPOSAL, EVIDENCE, RESULT];
const stemOf = (name: string) =>
  name.toLowerCase().replace(/(\.json|-file|s)$/, '');

/** Shown as it is, so that people can copy it. */
const VOLUME = `spec.volumes:
  - name: in
    projected:
      sources:
        - configMap: { name: '{{workflow.name}}-request', optional: true }
        - configMap: { name: '{{workflow.name}}-approved', optional: true }`;

/** Finds proposals and evidence that the portal can't show, and approvals that no step can read. */
export function checkAgentFiles(
  pipeline: Pipeline,
  { templates, gates }: Pick<Walk, 'templates' | 'gates'>,
  targetOf: CallTarget,
): LintFinding[] {
  const { spec } = asWorkflowTemplate(pipeline);
  const mounted = mountedFiles(spec, templates);
  const isRead = readsApprovals(mounted) || endsAtGate(pipeline);
  const wrongMount = wrongApprovalMount(mounted, gates);
  const hasAlternative = hasConditionalProposal(pipeline, targetOf);
  return templatesOf(pipeline).flatMap(({ template, path }) =>
    (template.outputs?.artifacts ?? []).flatMap((artifact, index) => {
      const at = `${path}.outputs.artifacts[${index}]`;
      const { archive } = artifact as { archive?: { none?: unknown } };
      const meant = MEANINGFUL.find(
        name => name !== artifact.name && stemOf(artifact.name) === name,
      );
      if (meant)
        return [
          warning(
            'artifact-name',
            at,
            `The portal shows the artifact "${artifact.name}" as a file. Only "proposal", "evidence" and "result" have a meaning. Do you mean "${meant}"?`,
          ),
        ];
      if (artifact.name === EVIDENCE && archive?.none === undefined)
        return [
          warning(
            'evidence-packed',
            at,
            'Argo packs the evidence, and the gate page only offers to download it. Add archive: { none: {} }',
          ),
        ];
      if (artifact.name !== PROPOSAL) return [];
      return [
        ...(artifact.optional && !hasAlternative
          ? [
              error(
                'proposal-optional',
                at,
                `If the step ${template.name} writes no proposal, people would approve nothing at the gate. Remove optional: true, and write "actions": [] if there is nothing to do`,
              ),
            ]
          : []),
        ...(archive?.none === undefined
          ? [
              error(
                'proposal-packed',
                at,
                "Argo packs the proposal, and the portal can't read it. Add archive: { none: {} }",
              ),
            ]
          : []),
        ...(wrongMount ? [error('gate-approval-unnamed', at, wrongMount)] : []),
        ...(isRead
          ? []
          : [
              error(
                'approval-not-read',
                at,
                `Template ${template.name} proposes actions, but no step can read what is approved. Mount this volume at /agent/in in the steps after the gate. ${VOLUME}`,
              ),
            ]),
      ];
    }),
  );
}

/** True if a task with a condition writes the proposal whenever it runs. The step that it replaces must then be able to write none. */
function hasConditionalProposal(
  pipeline: Pipeline,
  targetOf: CallTarget,
): boolean {
  return templatesOf(pipeline)
    .flatMap(({ template }) => tasksOf(template))
    .some(({ task }) => {
      const target = task.when === undefined ? undefined : targetOf(task);
      return (
        typeof target === 'object' &&
        target.outputs?.artifacts?.some(
          ({ name, optional }) => name === PROPOSAL && !optional,
        )
      );
    });
}
