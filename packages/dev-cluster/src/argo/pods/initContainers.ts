import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import type { Container, Template } from '../model';

export type InitContainer = Container & { restartPolicy?: string };

interface Patch {
  initContainers?: InitContainer[];
  volumes?: Array<{ emptyDir?: object }>;
}

/** True for the entry that makes one of Argo's own containers meet Pod Security. They don't exist here. */
const restricts = (name: string, entry: unknown) =>
  isDeepStrictEqual(entry, {
    name,
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    },
  });

function parsePatch(text = ''): Patch | undefined {
  try {
    const {
      initContainers: listed,
      containers = [],
      volumes = [],
      ...rest
    } = parse(text);
    const initContainers = listed.filter(
      (entry: unknown) => !restricts('init', entry),
    );
    const isSupported =
      Object.keys(rest).length === 0 &&
      containers.every((entry: unknown) => restricts('wait', entry)) &&
      initContainers.every(({ command }: Container) => command) &&
      volumes.every(({ emptyDir }: { emptyDir?: object }) => emptyDir);
    return isSupported ? { initContainers, volumes } : undefined;
  } catch {
    return undefined;
  }
}

/** True if a `podSpecPatch` only restricts Argo's containers, and adds init containers and `emptyDir` volumes. */
export const isSupportedPatch = (text: unknown): boolean =>
  typeof text === 'string' && parsePatch(text) !== undefined;

export const listInitContainers = ({
  podSpecPatch,
}: Template): InitContainer[] => parsePatch(podSpecPatch)?.initContainers ?? [];
