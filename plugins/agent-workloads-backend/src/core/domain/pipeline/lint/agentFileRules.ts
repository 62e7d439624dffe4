import {
  listMountedFiles,
  readsApprovals,
  findApprovalMountProblem,
  EVIDENCE_ARTIFACT,
  PROPOSAL_ARTIFACT,
} from '../../contract/runFiles';
import { RESULT_ARTIFACT } from '../../contract/result';
import { type PipelineWalkResult } from '../walkPipeline';
import { listTemplateTasks } from '../../argo/templates/calls';
import { error, warning, type LintFinding } from './finding';
import { endsAtGate, listIndexedTemplates } from './parts';
import type { TemplateResolver } from './references';
import { asWorkflowTemplate, type Pipeline } from './shape';

/** Names of output artifacts that the backend reads itself. */
const RESERVED_ARTIFACT_NAMES = [
  PROPOSAL_ARTIFACT,
  EVIDENCE_ARTIFACT,
  RESULT_ARTIFACT,
];
const normalizeArtifactName = (name: string) =>
  name.toLowerCase().replace(/(\.json|-file|s)$/, '');

/** Shown as it is, so that people can copy it. */
const VOLUME_EXAMPLE = `spec.volumes:
  - name: in
    projected:
      sources:
        - configMap: { name: '{{workflow.name}}-request', optional: true }
        - configMap: { name: '{{workflow.name}}-approved', optional: true }`;

/** Finds proposals and evidence that the UI can't show, and approvals that no step can read. */
export function lintGateArtifacts(
  pipeline: Pipeline,
  { templates, gates }: Pick<PipelineWalkResult, 'templates' | 'gates'>,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const { spec } = asWorkflowTemplate(pipeline);
  const mounted = listMountedFiles(spec, templates);
  const isApprovalConsumed = readsApprovals(mounted) || endsAtGate(pipeline);
  const wrongMount = findApprovalMountProblem(mounted, gates);
  const isProposalConditional = hasConditionalProposal(
    pipeline,
    resolveTemplate,
  );
  return listIndexedTemplates(pipeline).flatMap(({ template, path }) =>
    (template.outputs?.artifacts ?? []).flatMap((artifact, index) => {
      const artifactPath = `${path}.outputs.artifacts[${index}]`;
      const { archive } = artifact as { archive?: { none?: unknown } };
      const intendedName = RESERVED_ARTIFACT_NAMES.find(
        name =>
          name !== artifact.name &&
          normalizeArtifactName(artifact.name) === name,
      );
      if (intendedName)
        return [
          warning(
            'artifact-name',
            artifactPath,
            `The UI shows the artifact "${artifact.name}" as a file. Only "proposal", "evidence" and "result" have a meaning. Do you mean "${intendedName}"?`,
          ),
        ];
      if (artifact.name === EVIDENCE_ARTIFACT && archive?.none === undefined)
        return [
          warning(
            'evidence-packed',
            artifactPath,
            'Argo packs the evidence, and the gate page only offers to download it. Add archive: { none: {} }',
          ),
        ];
      if (artifact.name !== PROPOSAL_ARTIFACT) return [];
      return [
        Boolean(artifact.optional) &&
          !isProposalConditional &&
          error(
            'proposal-optional',
            artifactPath,
            `If the step ${template.name} writes no proposal, approvers would have nothing to review. Remove optional: true, and write "actions": [] if there is nothing to do`,
          ),
        archive?.none === undefined &&
          error(
            'proposal-packed',
            artifactPath,
            "Argo packs the proposal, so the backend can't read it. Add archive: { none: {} }",
          ),
        wrongMount !== undefined &&
          error('gate-approval-unnamed', artifactPath, wrongMount),
        !isApprovalConsumed &&
          error(
            'approval-not-read',
            artifactPath,
            `Template ${template.name} proposes actions, but no step can read what is approved. Mount this volume at /agent/in in the steps after the gate. ${VOLUME_EXAMPLE}`,
          ),
      ].filter(finding => finding !== false);
    }),
  );
}

/** True if a task with a condition writes the proposal whenever it runs. The step that it replaces must then be able to write none. */
function hasConditionalProposal(
  pipeline: Pipeline,
  resolveTemplate: TemplateResolver,
): boolean {
  return listIndexedTemplates(pipeline)
    .flatMap(({ template }) => listTemplateTasks(template))
    .some(({ task }) => {
      const target =
        task.when === undefined ? undefined : resolveTemplate(task);
      return (
        typeof target === 'object' &&
        target.outputs?.artifacts?.some(
          ({ name, optional }) => name === PROPOSAL_ARTIFACT && !optional,
        )
      );
    });
}
