import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  isReadSecretName,
  LABELS,
  shortDigest,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { readParameterTypes } from '../../../core/api/inventory/readParameterTypes';
import { isExecutorPatch } from '../../../core/domain/argo/pods/executorPatch';
import type {
  ArgoParameter,
  ArgoTemplate,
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
import { describeFormRestrictions } from './describeFormRestrictions';
import { formatFieldManager } from '../apply/kubeFailures';
import { omitManualAdditions } from './omitManualAdditions';
import { omitPlatformFields, readPlatformFields } from './omitPlatformFields';

/**
 * Digests of what `templates/new-pipeline/skeleton` writes besides the answers. Anything else was added by someone
 * else, and the template would overwrite it. After a change to the skeleton, a test lists the parts with new digests.
 */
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
  'kubectl.kubernetes.io/last-applied-configuration',
];

/** A GitOps tool adds these when it applies the pipeline, so its manifest doesn't lose them. */
const GITOPS_METADATA =
  /^(argocd\.argoproj\.io\/(tracking-id|instance)|kustomize\.toolkit\.fluxcd\.io\/name(space)?|app\.kubernetes\.io\/instance)$/;

const shellSchema = z.tuple([z.literal('sh'), z.literal('-c'), z.string()]);
const shellStepSchema = z.looseObject({
  container: z.union([
    // The command prepares the variables, and then runs the arguments. Older pipelines may have only a command.
    z
      .looseObject({ image: z.string(), args: shellSchema })
      .transform(({ args, ...rest }) => ({ script: args[2], rest })),
    z
      .looseObject({ image: z.string(), command: shellSchema })
      .transform(({ command, ...rest }) => ({ script: command[2], rest })),
  ]),
  metadata: z
    .looseObject({ labels: z.record(z.string(), z.string()).optional() })
    .optional(),
});
/** Each step gets the variables of the company's proxy. */
const proxyRef = z.looseObject({ name: z.literal('agent-workloads-proxy') });
const proxySchema = z.union([
  z.strictObject({ configMapRef: proxyRef }),
  z.strictObject({ secretRef: proxyRef }),
]);
const secretSchema = z.tuple([
  z.strictObject({ secretRef: z.strictObject({ name: z.string() }) }),
]);

/** Converts a pipeline to form values for `templates/new-pipeline`. */
export function buildPipelineForm(
  cluster: string,
  template: WorkflowTemplate & Pick<KubeObject, 'metadata'>,
  editor: PipelineEditor,
  {
    platform,
    hasRepository,
  }: {
    /** What the platform gives the pipeline today. */
    platform?: { labels: object; spec: object };
    hasRepository?: boolean;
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
  const own = omitPlatformFields(omitManualAdditions(template, platformKeys));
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
    template: 'template:default/new-pipeline',
    answers: JSON.parse(JSON.stringify(answers)),
    basis: shortDigest(canonicalJson({ annotations, labels, spec })),
    managers: listPipelineManagers(template)
      .filter(manager => !editable.includes(manager))
      .map(formatFieldManager),
    ...describeFormRestrictions(template, editor),
    notInForm: [
      ...others.map(({ title }) => title),
      ...Object.keys({ ...own.metadata.annotations, ...own.metadata.labels })
        .filter(
          key => !KNOWN_METADATA.includes(key) && !GITOPS_METADATA.test(key),
        )
        .map(key => `“${key}”`),
      // The first releases kept an empty choice, even as the default. Today's skeleton drops it.
      ...(spec.arguments?.parameters ?? [])
        .filter(parameter => parameter.enum?.includes(''))
        .map(parameter => `the empty choice of “${parameter.name}”`),
      ...(hasOwnRules ? ['other rules for approvals'] : []),
      ...(problem ? ['an invalid budget'] : []),
    ],
  };
  if (hasRepository && findPipelineManager(template)) form.pullRequest = true;
  const needsReview = listReviewReasons(form);
  return { ...form, ...(needsReview.length > 0 && { needsReview }) };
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

const toDigestedPart = (title: string, value: unknown) => ({
  title,
  digest: shortDigest(canonicalJson([title, value])),
});

/** Splits a pipeline's spec into what the form asks for, and the parts that the template would not write. */
export function splitPipelineSpec(template: WorkflowTemplate) {
  const { templates = [], arguments: given, ...settings } = template.spec;
  const steps = templates.map(readStep);
  const questions = readQuestions(template, given?.parameters);
  const parts = [
    ...steps.map(({ rest }) => toDigestedPart(`the step “${rest.name}”`, rest)),
    ...Object.entries(settings).map(([key, value]) =>
      toDigestedPart(`“${key}”`, value),
    ),
    ...questions.rest.map(rest =>
      toDigestedPart(`the parameter “${rest.name}”`, rest),
    ),
  ];
  const others = parts.filter(
    ({ digest }) => !SKELETON_DIGESTS.includes(digest),
  );
  return { steps, questions, others };
}

interface StepAnswers {
  image?: string;
  command?: string;
  secret?: string;
  model?: boolean;
  internet?: boolean;
}

/** What the form asks about a step, and the rest of it. */
function readStep(step: ArgoTemplate): {
  answers: StepAnswers;
  rest: ArgoTemplate;
} {
  const program = shellStepSchema.safeParse(step).data;
  if (!program) return { answers: {}, rest: step };
  const { image, envFrom, ...container } = program.container.rest;
  const { [LABELS.reachesInternet]: internet, ...labels } =
    program.metadata?.labels ?? {};
  const own = z.array(z.unknown()).safeParse(envFrom).data ?? [];
  const name = secretSchema.safeParse(
    own.filter(source => !proxySchema.safeParse(source).success),
  ).data?.[0].secretRef.name;
  const secret =
    name && (step.name === 'act' || isReadSecretName(name)) ? name : undefined;
  return {
    answers: {
      image,
      command: program.container.script,
      secret,
      model: labels[LABELS.reachesModel] === 'true',
      internet: internet === 'true',
    },
    rest: {
      ...step,
      container,
      metadata: { ...program.metadata, labels },
      // Pipelines of older versions lack the patch, and get it with their next change.
      podSpecPatch: isExecutorPatch(program.podSpecPatch)
        ? undefined
        : program.podSpecPatch,
      // The same goes for the opt-out from Argo's default retries.
      retryStrategy:
        step.name === 'act' &&
        isDeepStrictEqual(step.retryStrategy, { limit: '0' })
          ? undefined
          : step.retryStrategy,
      ...(secret ? {} : { envFrom }),
    },
  };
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
  // The form splits a single line at its commas.
  const isPlain = choices.length > 1 || !first.includes(',');
  return value === first && isPlain
    ? { name, type: 'choice', choices: choices.join('\n') }
    : undefined;
}
