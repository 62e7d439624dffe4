import {
  ANNOTATIONS,
  isReadSecretName,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import { isRecord } from '../../isRecord';
import { splitCommaList } from '../../text';
import { findExceededLimit } from './bounds';
import { error, warning, type LintFinding } from './finding';
import {
  findSecretReferences,
  listReachableSteps,
  listStepSecrets,
  type SecretReference,
} from './secrets';
import type { Pipeline } from './shape';
import { runsPod } from './UngatedGroupReader';
import { type PipelineReader } from './createPipelineSource';
import {
  walkUngatedSteps,
  type UngatedCall,
  type UngatedStep,
} from './walkUngatedSteps';

/** Address and user of the company's proxy. Every step may have it: the network policies decide who reaches the proxy. */
const PROXY_SECRET = 'agent-workloads-proxy';

interface SecretOptions {
  safeSecrets: readonly string[] | undefined;
  read: PipelineReader;
}

/** What a step gets although nobody has approved anything. */
export interface SecretExposure {
  step: UngatedStep;
  /** All tasks and hooks that lead to the step. */
  calls: UngatedCall[];
  secrets: SecretReference[];
  /** Patches that could add any Secret, because they have variables or can't be read. */
  openPatches: string[];
}

type PatchContent = Pick<SecretExposure, 'secrets' | 'openPatches'>;

/** The Secrets that an environment's ConfigMap allows before a gate. */
export function readSafeSecrets(
  environment: { metadata: Pick<ObjectMeta, 'annotations'> } | undefined,
): string[] {
  return splitCommaList(
    environment?.metadata.annotations?.[ANNOTATIONS.secretsBeforeGate],
  );
}

/** Finds steps that have a Secret before a gate: there, a manipulated agent could use it. */
export function checkSecrets(
  pipeline: Pipeline,
  options: SecretOptions,
): LintFinding[] {
  return findExposures(pipeline, options).exposures.flatMap(
    ({ step, secrets }) =>
      secrets.map(secret =>
        buildFinding(secret, step, options.safeSecrets !== undefined),
      ),
  );
}

/** A step after the gate usually acts, so its Secret shouldn't be one that every agent can get without approval. */
export function checkReadSecrets(
  pipeline: Pipeline,
  { safeSecrets = [], read }: SecretOptions,
): LintFinding[] {
  const readSecrets = safeSecrets.filter(isReadSecretName);
  if (readSecrets.length === 0) return [];
  const ungated = new Set(
    walkUngatedSteps(pipeline, read).steps.map(({ template }) => template),
  );
  return listReachableSteps(pipeline, { read })
    .filter(({ template }) => !ungated.has(template))
    .flatMap(step =>
      listStepSecrets(step, pipeline)
        .filter(({ name }) => readSecrets.includes(name))
        .map(({ name, path }) =>
          warning(
            'read-secret-after-gate',
            path,
            `The step ${step.template.name} has the Secret ${name}, which the environment also allows before a gate. If its token can act, agents can act without approval. Use a separate Secret for acting`,
          ),
        ),
    );
}

/** Lists the steps before a gate, each with the Secrets that the environment doesn't allow there. */
export function findExposures(
  pipeline: Pipeline,
  { safeSecrets = [], read }: SecretOptions,
): { exposures: SecretExposure[]; isComplete: boolean } {
  const { podSpecPatch, templateDefaults, artifactGC } = pipeline.spec;
  const { steps, isComplete } = walkUngatedSteps(pipeline, read);
  const sharedPatch = readPatch(podSpecPatch, 'spec');
  const defaultPatch = readPatch(
    templateDefaults?.podSpecPatch,
    'spec.templateDefaults',
  );
  // Argo starts a pod to delete artifacts, also after a rejection.
  const cleanupPatch = readPatch(
    isRecord(artifactGC) ? artifactGC.podSpecPatch : undefined,
    'spec.artifactGC',
  );
  const listPatches = ({ template, path }: UngatedStep): PatchContent[] => {
    if (!runsPod(template)) return template.suspend ? [] : [sharedPatch];
    const own = template.podSpecPatch;
    return [
      sharedPatch,
      cleanupPatch,
      own ? readPatch(own, path) : defaultPatch,
    ];
  };
  const exposures = steps
    .filter(({ isGroup }) => !isGroup)
    .map(step => {
      const calls = listUpstreamCalls(step);
      const patches = listPatches(step);
      const secrets = [
        ...listStepSecrets(step, pipeline),
        ...listArtifactSecrets(step, calls),
        ...patches.flatMap(patch => patch.secrets),
        ...findSecretReferences(
          parseEmbeddedYaml(step.template.resource?.manifest),
          `${step.path}.resource.manifest`,
        ),
      ].filter(
        ({ name }) => name !== PROXY_SECRET && !safeSecrets.includes(name),
      );
      const openPatches = patches.flatMap(patch => patch.openPatches);
      return { step, calls, secrets, openPatches };
    });
  return { exposures, isComplete };
}

function listUpstreamCalls(step: UngatedStep): UngatedCall[] {
  const steps = new Set([step]);
  for (const { callers } of steps)
    for (const { group } of callers) if (group) steps.add(group);
  return [...steps].flatMap(({ callers }) => callers);
}

/** A step's pod gets the credentials of the artifacts that it is given, also through the inputs of groups. */
function listArtifactSecrets(
  { template, callers }: UngatedStep,
  calls: readonly UngatedCall[],
): SecretReference[] {
  if (!runsPod(template)) return [];
  const forwarded = new Set(
    calls
      .flatMap(({ call }) => call.arguments?.artifacts ?? [])
      .map(({ from = '', fromExpression = '' }) => `${from} ${fromExpression}`)
      .filter(source => /\b(inputs|workflow)\b/.test(source))
      .flatMap(source => source.split(/[^-\w]+/)),
  );
  return calls.flatMap(caller => {
    const { call, path, group } = caller;
    const given = call.arguments?.artifacts?.map(artifact =>
      forwarded.has(artifact.name) || callers.includes(caller) ? artifact : {},
    );
    const inputs = group?.template.inputs?.artifacts?.map(artifact =>
      forwarded.has(artifact.name) ? artifact : {},
    );
    return [
      ...findSecretReferences(given, `${path}.arguments.artifacts`),
      ...findSecretReferences(inputs, `${group?.path}.inputs.artifacts`),
    ];
  });
}

function readPatch(text: unknown, path: string): PatchContent {
  if (typeof text !== 'string' || text.trim() === '')
    return { secrets: [], openPatches: [] };
  const patch = parseEmbeddedYaml(text);
  return {
    secrets: findSecretReferences(patch, `${path}.podSpecPatch`),
    openPatches: patch === undefined || text.includes('{{') ? [text] : [],
  };
}

/** True if the fields of a patch are written out, whatever variables their values have. */
export function hasKnownFields(patch: string): boolean {
  return isRecord(parseEmbeddedYaml(patch.replace(/\{\{[^{}]*\}\}/g, 'x')));
}

function parseEmbeddedYaml(text: unknown): unknown {
  if (typeof text !== 'string') return undefined;
  try {
    const value: unknown = parse(text, { merge: true, logLevel: 'error' });
    // An alias can contain itself, and Argo decodes keys with a tag such as !!binary.
    return findExceededLimit(value) || /![!<]|%TAG/.test(text)
      ? undefined
      : value;
  } catch {
    return undefined;
  }
}

function buildFinding(
  { name, path }: SecretReference,
  { template }: UngatedStep,
  isKnown: boolean,
): LintFinding {
  const what = `The step ${template.name} has the Secret ${name} before anybody approves.`;
  const where = isReadSecretName(name)
    ? `“Secrets for reading” in its form, or to the annotation`
    : 'the annotation';
  return isKnown
    ? error(
        'secret-before-gate',
        path,
        `${what} Give it only to steps after a gate. If it can do no harm, ask the owner of the environment to add it to ${where} ${ANNOTATIONS.secretsBeforeGate} of the environment's ConfigMap`,
      )
    : warning(
        'secret-before-gate',
        path,
        `${what} It's unknown whether the environment allows this. Check that the Secret can do no harm`,
      );
}
