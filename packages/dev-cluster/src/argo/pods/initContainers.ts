import { parse } from 'yaml';
import type { Container, Template } from '../model';

export type InitContainer = Container & { restartPolicy?: string };

interface Patch {
  initContainers?: InitContainer[];
  volumes?: Array<{ emptyDir?: object }>;
}

function parsePatch(text = ''): Patch | undefined {
  try {
    const { initContainers, volumes = [], ...rest } = parse(text);
    const isSupported =
      Object.keys(rest).length === 0 &&
      initContainers.every(({ command }: Container) => command) &&
      volumes.every(({ emptyDir }: { emptyDir?: object }) => emptyDir);
    return isSupported ? { initContainers, volumes } : undefined;
  } catch {
    return undefined;
  }
}

/** True if a `podSpecPatch` adds nothing but init containers and `emptyDir` volumes. */
export const isSupportedPatch = (text: unknown): boolean =>
  typeof text === 'string' && parsePatch(text) !== undefined;

export const listInitContainers = ({
  podSpecPatch,
}: Template): InitContainer[] => parsePatch(podSpecPatch)?.initContainers ?? [];
