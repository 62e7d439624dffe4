import { z } from 'zod';
import { LABELS } from '../constants';
import { isRecord } from '../isRecord';
import { shortDigest } from './digest';
import { isReadSecretName } from './readSecrets';
import { readStepCommand } from './readStepCommand';

type Fields = Readonly<Record<string, unknown>>;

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

/** What the form for pipelines asks about a step. @internal */
export interface StepAnswers {
  image?: string;
  command?: string;
  expandVariables?: boolean;
  secret?: string;
  model?: boolean;
  internet?: boolean;
}

/** What the form asks about a step, and the rest of it. @internal */
export function readPipelineStep(step: Fields): {
  answers: StepAnswers;
  rest: Fields;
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
      ...readStepCommand(step, program.container.script),
      secret,
      model: labels[LABELS.reachesModel] === 'true',
      internet: internet === 'true',
    },
    rest: {
      ...step,
      container,
      metadata: { ...program.metadata, labels },
      ...(secret ? {} : { envFrom }),
    },
  };
}

/** JSON that doesn't depend on the order of keys. */
const toSortedJson = (value: unknown): string =>
  JSON.stringify(value, (_, member) =>
    isRecord(member)
      ? Object.fromEntries(
          Object.entries(member).sort(([a], [b]) => (a < b ? -1 : 1)),
        )
      : member,
  );

/** Some or all of a WorkflowTemplate. Steps come without the form's answers. @internal */
export interface PipelineContent {
  steps?: readonly Fields[];
  settings?: Fields;
  parameters?: readonly { name?: unknown }[];
  metadata?: Fields;
}

/** Digests each part, under the title by which a form names it. Pipelines store the digests, so don't reword the titles. @internal */
export function listPipelineParts({
  steps = [],
  settings = {},
  parameters = [],
  metadata = {},
}: PipelineContent): Array<{ title: string; digest: string }> {
  const toPart = (title: string, value: unknown) => ({
    title,
    digest: shortDigest(toSortedJson([title, value])),
  });
  const toParts = (fields: Fields) =>
    Object.entries(fields).map(([key, value]) => toPart(`“${key}”`, value));
  return [
    ...steps.map(step => toPart(`the step “${step.name}”`, step)),
    ...toParts(settings),
    ...parameters.map(each => toPart(`the parameter “${each.name}”`, each)),
    ...toParts(metadata),
  ];
}

const toFields = (value: unknown): Fields => (isRecord(value) ? value : {});
const toList = (value: unknown): Fields[] =>
  Array.isArray(value) ? value.map(toFields) : [];

/** The digests of all parts of a WorkflowTemplate that a software template has just rendered. @internal */
export function digestPipeline({ metadata, spec }: Fields): string[] {
  const { templates, arguments: given, ...settings } = toFields(spec);
  const { labels, annotations } = toFields(metadata);
  return listPipelineParts({
    steps: toList(templates).map(step => readPipelineStep(step).rest),
    settings,
    parameters: toList(toFields(given).parameters),
    metadata: { ...toFields(annotations), ...toFields(labels) },
  }).map(({ digest }) => digest);
}
