import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  LABELS,
  listPipelineParts,
  readPipelineStep,
  shortDigest,
  type OutdatedReason,
  type PipelineContent,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { readParameterTypes } from '../../../core/domain/pipeline/readParameterTypes';
import { isExecutorPatch } from '../../../core/domain/argo/pods/executorPatch';
import type {
  ArgoParameter,
  WorkflowTemplate,
} from '../../../core/domain/argo/types';
import { canonicalJson } from '../../../core/domain/digest';
import { readBudget } from '../../../core/domain/pipeline/budget';
import {
  findPipelineManager,
  listPipelineManagers,
} from '../../../core/domain/pipeline/findPipelineManager';
import { readPipelineApproval } from '../../../core/domain/pipeline/floor';
import { HANDED_OVER_ANNOTATION } from '../../../core/domain/pipeline/handover';
import {
  listEditableManagers,
  type PipelineEditor,
} from '../../../core/domain/pipeline/pipelineEditor';
import { splitCommaList } from '../../../core/domain/text';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { describeMissingTemplate } from '../CatalogTemplates';
import { describeFormRestrictions } from './describeFormRestrictions';
import { formatFieldManager } from '../apply/kubeFailures';
import { omitManualAdditions } from './omitManualAdditions';
import {
  omitPlatformFields,
  PLATFORM_FIELDS,
  readPlatformFields,
} from './omitPlatformFields';
import { getPipelineTemplate, readTemplateRecord } from './templateRecord';

/** What the shipped skeletons wrote besides the answers, up to 0.7.0. Later pipelines record their own digests. */
const SKELETON_DIGESTS: readonly string[] = [
  '17360bac',
  '0b40205e',
  'df951328',
  '65d87e70',
  '5bdfe98b',
  'aa8ffdd1',
  'a12d3b52',
  '8a7c3ad8',
  'ee6291f9',
  '9c83bd31',
  '57060c20',
  '59871ebc',
  '3c9da667',
  '7c618a3f',
  '468aa8da',
  '4c3535ae',
  'c1242c87',
  '205ad002',
  'a745e45a',
  'e601cfb8',
  '61ab533e',
  'a48d2acc',
  '157e3da2',
  '4508e60d',
  '4934dbfc',
  '81a681b8',
  '42631d6b',
];

/** The form shows them, or kubectl or the backend writes them. */
const KNOWN_METADATA: readonly string[] = [
  LABELS.pipeline,
  ANNOTATIONS.title,
  ANNOTATIONS.description,
  ANNOTATIONS.owner,
  HANDED_OVER_ANNOTATION,
  ANNOTATIONS.approvalFloor,
  ANNOTATIONS.approvalDefaults,
  ANNOTATIONS.budget,
  ANNOTATIONS.userParameters,
  ANNOTATIONS.parameterTypes,
  ANNOTATIONS.template,
  ANNOTATIONS.templateVersion,
  ANNOTATIONS.templateDigests,
  'kubectl.kubernetes.io/last-applied-configuration',
];

/** A GitOps tool adds these when it applies the pipeline, so its manifest doesn't lose them. */
const GITOPS_METADATA =
  /^(argocd\.argoproj\.io\/(tracking-id|instance)|kustomize\.toolkit\.fluxcd\.io\/name(space)?|app\.kubernetes\.io\/instance)$/;

/** Converts a pipeline to form values for `templates/new-pipeline`. */
export function buildPipelineForm(
  cluster: string,
  template: WorkflowTemplate & Pick<KubeObject, 'metadata'>,
  editor: PipelineEditor,
  {
    platform,
    hasRepository,
    outdated = [],
  }: {
    /** What the platform gives the pipeline today. */
    platform?: { labels: object; spec: object };
    hasRepository?: boolean;
    outdated?: OutdatedReason[];
  } = {},
): TemplateForm {
  const { metadata, spec } = template;
  const { name, namespace, annotations = {}, labels = {} } = metadata;
  const platformKeys = [readPlatformFields(template), platform].flatMap(
    fields =>
      Object.keys({
        ...fields?.labels,
        ...fields?.spec,
        ...readPodAnnotations(fields?.spec),
      }),
  );
  const own = omitPlatformFields(
    omitManualAdditions(template, [
      ...KNOWN_METADATA,
      PLATFORM_FIELDS,
      ...platformKeys,
    ]),
  );
  const { steps, questions, others } = splitPipelineSpec(own);
  const [propose, act] = ['propose', 'act'].map(
    step => steps.find(({ rest }) => rest.name === step)?.answers,
  );
  const { floor, defaults, unreadable } = readPipelineApproval(template);
  const { mode, approvers, requiredApprovals, ...rules } = floor;
  const { budget, problem } = readBudget(template);
  const hasOwnRules =
    Object.keys(rules).length + unreadable.length > 0 ||
    canonicalJson(floor) !== canonicalJson(defaults);
  const editable = [
    editor.fieldManager,
    ...listEditableManagers(template, editor),
  ];
  const answers = {
    cluster,
    namespace,
    name,
    title: annotations[ANNOTATIONS.title],
    description: annotations[ANNOTATIONS.description],
    owner: annotations[ANNOTATIONS.owner],
    propose: { ...propose },
    act: {
      ...act,
      model: undefined,
      // Without an answer, both steps have the same image.
      image: act?.image === propose?.image ? undefined : act?.image,
    },
    parameters: questions.answers,
    mode,
    approvers,
    requiredApprovals,
    ...budget,
  };
  const form: TemplateForm = {
    template: getPipelineTemplate(template),
    answers: JSON.parse(JSON.stringify(answers)),
    basis: shortDigest(canonicalJson({ annotations, labels, spec })),
    managers: listPipelineManagers(template)
      .filter(manager => !editable.includes(manager))
      .map(formatFieldManager),
    ...describeFormRestrictions(template, editor),
    notInForm: [
      ...others,
      ...listForeignParts(own, {
        metadata: Object.fromEntries(
          Object.entries({
            ...own.metadata.annotations,
            ...own.metadata.labels,
          }).filter(
            ([key]) =>
              !KNOWN_METADATA.includes(key) && !GITOPS_METADATA.test(key),
          ),
        ),
      }),
      // The first releases kept an empty choice, even as the default. Today's skeleton drops it.
      ...(spec.arguments?.parameters ?? [])
        .filter(parameter => parameter.enum?.includes(''))
        .map(parameter => `the empty choice of “${parameter.name}”`),
      ...(hasOwnRules ? ['other rules for approvals'] : []),
      ...(problem ? ['an invalid budget'] : []),
    ],
  };
  if (hasRepository && findPipelineManager(template)) form.pullRequest = true;
  const needsReview = [
    ...outdated.flatMap(describeMissingTemplate),
    ...listReviewReasons(form),
  ];
  return {
    ...form,
    ...(outdated.length > 0 && { outdated }),
    ...(needsReview.length > 0 && { needsReview }),
  };
}

function readPodAnnotations(spec: unknown): object | undefined {
  return z
    .object({ podMetadata: z.object({ annotations: z.looseObject({}) }) })
    .safeParse(spec).data?.podMetadata.annotations;
}

/** Why a pipeline must not be updated without a person looking at its form. */
function listReviewReasons({
  managers,
  locked,
  notInForm,
  pullRequest,
}: TemplateForm): string[] {
  if (managers.length > 0 && !pullRequest)
    return [
      `It is managed by ${managers.join(
        ' and ',
      )}, so change it in its manifest`,
    ];
  if (locked)
    return [
      "You don't have permission to change it. Ask a member of its owner",
    ];
  return notInForm.length > 0
    ? [`The update would overwrite: ${notInForm.join('; ')}`]
    : [];
}

/** Without what older skeletons lacked: the patch for Argo's containers, and the opt-out from its default retries. */
function omitLaterFields(step: Readonly<Record<string, unknown>>) {
  const { name, podSpecPatch, retryStrategy } = step;
  return {
    ...step,
    ...(isExecutorPatch(podSpecPatch) && { podSpecPatch: undefined }),
    ...(name === 'act' &&
      isDeepStrictEqual(retryStrategy, { limit: '0' }) && {
        retryStrategy: undefined,
      }),
  };
}

/** The titles of the parts that a pipeline's template didn't write. */
function listForeignParts(
  template: WorkflowTemplate,
  content: PipelineContent,
): string[] {
  const { digests } = readTemplateRecord(template) ?? {};
  const steps = digests ? content.steps : content.steps?.map(omitLaterFields);
  return listPipelineParts({ ...content, steps })
    .filter(({ digest }) => !(digests ?? SKELETON_DIGESTS).includes(digest))
    .map(({ title }) => title);
}

/** Splits a pipeline's spec into what the form asks for, and the parts that the template would not write. */
export function splitPipelineSpec(template: WorkflowTemplate) {
  const { templates = [], arguments: given, ...settings } = template.spec;
  const steps = templates.map(step => readPipelineStep({ ...step }));
  const questions = readQuestions(template, given?.parameters);
  const others = listForeignParts(template, {
    steps: steps.map(({ rest }) => rest),
    settings,
    parameters: questions.rest,
  });
  return { steps, questions, others };
}

/** The questions of the launch page, and the other parameters. */
function readQuestions(
  template: WorkflowTemplate,
  parameters: readonly ArgoParameter[] = [],
) {
  const types = readParameterTypes(template);
  const asked = splitCommaList(
    template.metadata.annotations?.[ANNOTATIONS.userParameters],
  );
  const read = parameters.map(parameter => ({
    parameter,
    question: asked.includes(parameter.name)
      ? toFormQuestion(parameter, types.get(parameter.name))
      : undefined,
  }));
  return {
    answers: read.flatMap(({ question }) => question ?? []),
    rest: read.flatMap(entry => (entry.question ? [] : entry.parameter)),
  };
}

function toFormQuestion(
  { name, value, enum: choices, ...rest }: ArgoParameter,
  type = 'string',
) {
  if (Object.keys(rest).length > 0) return undefined;
  if (type === 'boolean') return { name, type: 'yesNo', yes: value === 'true' };
  if (type === 'number' && !choices)
    return { name, type, number: value === undefined ? value : Number(value) };
  if (type !== 'string') return undefined;
  if (!choices)
    return value === ''
      ? { name, type: 'text', optional: true }
      : { name, type: 'text', text: value };
  const [first = ''] = choices;
  // The form refuses a single line with commas.
  const isPlain = choices.length > 1 || !first.includes(',');
  return value === first && isPlain
    ? { name, type: 'choice', choices: choices.join('\n') }
    : undefined;
}
