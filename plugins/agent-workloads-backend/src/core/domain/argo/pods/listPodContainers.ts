import { parse } from 'yaml';
import { isRecord } from '../../isRecord';
import type { ArgoTemplate, ArgoWorkflowSpec } from '../types';

export interface PodContainer {
  name: string;
  image?: string;
}

const CONTAINER_NAME = /^[a-z0-9][-a-z0-9]{0,62}$/;
/** A longer text is no image, and cutting it could cut a secret that the mask would then miss. */
const MAX_IMAGE_LENGTH = 512;
const MAX_CACHED_PATCHES = 100;
const MAX_PATCH_LENGTH = 16_384;

/** Each reconcile reads every step, and the items of a loop share their patch. */
const parsedPatches = new Map<string, unknown[]>();

/**
 * The containers of the pod that Argo builds from a template: the step's own first, and Argo's last. Empty if the
 * template is unknown. `fill` puts in the values of parameters.
 */
export function listPodContainers(
  template: ArgoTemplate | undefined,
  { templateDefaults: defaults = {}, podSpecPatch }: ArgoWorkflowSpec,
  fill: (text: string) => string,
): PodContainer[] {
  if (!template) return [];
  const { container, script, containerSet, resource, data } = template;
  const main = script
    ? { ...defaults.script, ...script }
    : container && { ...defaults.container, ...container };
  const entries = [
    containerSet?.containers ?? { ...main, name: 'main' },
    [defaults, template].flatMap(each => [each.sidecars, each.initContainers]),
    { name: 'init' },
    // Argo's executor is the main container of these templates, so nothing waits for it.
    !resource && !data && { name: 'wait' },
    [podSpecPatch, template.podSpecPatch ?? defaults.podSpecPatch].flatMap(
      patch => (typeof patch === 'string' ? readPatch(fill(patch)) : []),
    ),
  ].flat(2);
  const containers = new Map<string, PodContainer>();
  for (const entry of entries) {
    if (!isRecord(entry) || typeof entry.name !== 'string') continue;
    const { name } = entry;
    if (!CONTAINER_NAME.test(name)) continue;
    const image = typeof entry.image === 'string' ? fill(entry.image) : '';
    if (image && image.length <= MAX_IMAGE_LENGTH)
      containers.set(name, { name, image });
    else if (!containers.has(name)) containers.set(name, { name });
  }
  return [...containers.values()];
}

/** The containers that a `podSpecPatch` adds, or whose image it replaces. */
function readPatch(text: string): unknown[] {
  if (!text.includes('image') || text.length > MAX_PATCH_LENGTH) return [];
  const entries = parsedPatches.get(text) ?? parsePatch(text);
  if (parsedPatches.size >= MAX_CACHED_PATCHES) parsedPatches.clear();
  parsedPatches.set(text, entries);
  return entries;
}

function parsePatch(text: string): unknown[] {
  try {
    const patch: unknown = parse(text, { logLevel: 'error' });
    return isRecord(patch)
      ? [patch.containers, patch.initContainers]
          .flat()
          .filter(entry => isRecord(entry) && entry.image)
      : [];
  } catch {
    // Argo reports an invalid patch in the step's message.
    return [];
  }
}
