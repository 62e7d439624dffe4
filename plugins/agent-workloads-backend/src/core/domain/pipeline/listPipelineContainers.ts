import {
  ENVIRONMENT_CONFIGMAP,
  type PipelineContainerList,
  readStepCommand,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoTemplate, WorkflowTemplate } from '../argo/types';
import { sha256Hex } from '../digest';
import { listUserParameters } from './preflightParameters';
import { readStepTitle } from './stepTitle';
import { walkPipeline } from './walkPipeline';
import { type TemplateLookup } from '../argo/templates/resolveTemplate';

type Container = Record<string, unknown>;
type ContainerView = Required<PipelineContainerList['items'][number]>;

const MAX_CONTAINERS = 50;
/** The scripts with which `templates/new-pipeline` prepares the variables of a step, without and with a model. */
const FORM_WRAPPER_DIGESTS = [
  'e373c9c0f295d1ab8589582f37e4e35b1108b481fcf6773a5eeea14c76f6963a',
  '2a804a7c5f0b7faa11248a8c1f9694236ef401239cf601200b17d2134d4959c8',
];
/** Problems at which the walk misses steps. */
const INCOMPLETE_RULES = [
  'entrypoint',
  'unknown-reference',
  'unknown-template',
  'inline-template',
  'too-large',
];

/** The main containers of the steps that a pipeline can reach. Nothing is masked yet. */
export function listPipelineContainers(
  pipeline: WorkflowTemplate,
  lookup: TemplateLookup,
  /** Absent in a connected namespace, where a run can set any parameter. */
  environment?: Readonly<Record<string, string>>,
): { items: ContainerView[]; hasMore: boolean } {
  const { templates, problems } = walkPipeline(pipeline, lookup);
  const containers = [...templates].flatMap(template =>
    listContainers(template, pipeline.spec.templateDefaults ?? {}).map(
      ([step, container]) => ({ step, container, template }),
    ),
  );
  return {
    items: containers
      .slice(0, MAX_CONTAINERS)
      .map(({ step, container, template }) => ({
        step,
        image: resolveImage(
          String(container.image ?? ''),
          pipeline,
          environment,
        ),
        command: readStepCommand(template, formatCommand(container)).command,
      })),
    hasMore:
      containers.length > MAX_CONTAINERS ||
      problems.some(({ rule }) => INCOMPLETE_RULES.includes(rule)),
  };
}

function listContainers(
  template: ArgoTemplate,
  defaults: Partial<ArgoTemplate>,
): Array<[step: string, Container]> {
  const { container, script, containerSet } = template;
  const step = readStepTitle(template) ?? template.name;
  if (container) return [[step, { ...defaults.container, ...container }]];
  if (script) return [[step, { ...defaults.script, ...script }]];
  return (containerSet?.containers ?? []).map(each => [
    `${step}: ${each.name}`,
    each,
  ]);
}

/** Fills in the parameters that are the same for every run. */
function resolveImage(
  image: string,
  pipeline: WorkflowTemplate,
  environment?: Readonly<Record<string, string>>,
): string {
  if (!environment) return image;
  return image.replace(
    /\{\{\s*workflow\.parameters\.([\w-]+)\s*\}\}/g,
    (variable, name: string) => {
      const parameter = pipeline.spec.arguments?.parameters?.find(
        each => each.name === name,
      );
      if (listUserParameters(pipeline).includes(name)) return variable;
      const ref = parameter?.valueFrom?.configMapKeyRef;
      return (
        (ref?.name === ENVIRONMENT_CONFIGMAP
          ? environment[ref.key]
          : parameter?.value) || variable
      );
    },
  );
}

/** Only a known script is left out, because any other could hide what a step runs. */
function isFormWrapper(command: unknown): boolean {
  if (!Array.isArray(command) || command.length !== 3) return false;
  const [shell, flag, script] = command;
  return (
    shell === 'sh' &&
    flag === '-c' &&
    FORM_WRAPPER_DIGESTS.includes(sha256Hex(String(script)))
  );
}

function formatCommand({ command, args, source }: Container): string {
  const words = [isFormWrapper(command) ? [] : (command ?? []), args ?? []]
    .flat()
    .map(String);
  const [shell, flag, script = ''] = words;
  // The pipeline's form wraps its commands like this. Quotes are not escaped, because the mask looks for them.
  const line =
    shell === 'sh' && flag === '-c' && words.length === 3
      ? script
      : words.map(word => (/^\S+$/.test(word) ? word : `'${word}'`)).join(' ');
  return [line, source].filter(Boolean).join('\n').trim();
}
