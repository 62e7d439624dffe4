import { appendFile } from 'node:fs/promises';
import { KINDS } from '../../store/kinds';
import type { ObjectStore } from '../../store/ObjectStore';
import type { KubeObject } from '../../store/types';
import type {
  ArtifactTransport,
  OpenTransport,
} from '../artifacts/ArtifactTransport';
import {
  readParameters,
  saveOutput,
  tidyOutputs,
} from '../artifacts/moveArtifacts';
import type { ArtifactPlaces } from '../artifacts/moveArtifacts';
import { accessOf, keyFormatOf } from '../artifacts/repository';
import type { ArtifactStoreOptions } from '../artifacts/repository';
import { specInForce } from '../core/effectiveSpec';
import { globalParameters } from '../core/globals';
import { substitute } from '../core/substitute';
import type { Outputs, Template, Workflow } from '../model';
import { observe } from '../observe';
import type { PathMap } from './pathMap';
import type { PodFolder, PodResult } from './podFolder';
import { POD_KEYS } from './podObject';
import { MISSING_OUTPUT_HINT } from './withoutImages';

/** Access of a pod to its artifact repository. */
export interface PodArtifacts {
  transport: ArtifactTransport;
  places: ArtifactPlaces;
  archiveLogs: boolean;
}

interface ArtifactOptions {
  store: ObjectStore;
  artifactStore: ArtifactStoreOptions;
  openTransport: OpenTransport;
}

/** Opens the artifact repository of the pod's workflow. */
export function openArtifacts(
  pod: KubeObject,
  paths: PathMap,
  folder: PodFolder,
  options: ArtifactOptions,
): PodArtifacts {
  const { store, artifactStore } = options;
  const namespace = pod.metadata.namespace ?? 'default';
  const name = pod.metadata.labels?.[POD_KEYS.workflow] ?? '';
  const workflow = store.get(KINDS.Workflow, { namespace, name }) as
    Workflow | undefined;
  if (!workflow) throw new Error(`workflow ${namespace}/${name} is gone`);
  const repository =
    workflow.status?.artifactRepositoryRef?.artifactRepository ?? {};
  const access = accessOf(store, namespace, repository, artifactStore);
  const globals = globalParameters(
    workflow,
    specInForce(workflow),
    observe(store, workflow, new Date(), artifactStore),
  );
  const keyPrefix = substitute(keyFormatOf(repository), {
    ...globals,
    'pod.name': pod.metadata.name,
  });
  return {
    transport: options.openTransport(access),
    places: { locate: paths.locate, keyPrefix, scratch: folder.scratch },
    archiveLogs: repository.archiveLogs === true,
  };
}

const isMissingFile = (problem: string): boolean =>
  problem.endsWith('no such file or directory');

/** Stores the outputs of a container. In Argo, a problem ends the `wait` container. */
export async function collectOutputs(ended: {
  template: Template;
  result: PodResult;
  folder: PodFolder;
  artifacts: PodArtifacts;
}): Promise<{ outputs: Outputs; problem?: string }> {
  const { template, result, folder } = ended;
  const { transport, places, archiveLogs } = ended.artifacts;
  const outputs: Outputs = {
    exitCode: String(result.exitCode),
    ...(result.result === undefined
      ? {}
      : { result: result.result.replace(/\n$/, '') }),
  };
  const problems: string[] = [];
  const attempt = async (task: () => Promise<void>) => {
    try {
      await task();
    } catch (error) {
      problems.push(error instanceof Error ? error.message : String(error));
    }
  };
  await attempt(async () => {
    outputs.parameters = await readParameters(template, places.locate);
  });
  // Like Argo, store the other artifacts if one is missing, as after a killed step.
  for (const artifact of template.outputs?.artifacts ?? []) {
    await attempt(async () => {
      const saved = await saveOutput(artifact, transport, places);
      if (saved) outputs.artifacts = [...(outputs.artifacts ?? []), saved];
    });
  }
  if (result.exitCode === 0 && problems.some(isMissingFile))
    await attempt(() => appendFile(folder.log, MISSING_OUTPUT_HINT));
  if (archiveLogs) {
    await attempt(async () => {
      const key = `${places.keyPrefix}/main.log`;
      await transport.upload(folder.log, key);
      const logs = { name: 'main-logs', s3: { key } };
      outputs.artifacts = [...(outputs.artifacts ?? []), logs];
    });
  }
  const [problem] = problems;
  return { outputs: tidyOutputs(outputs), ...(problem ? { problem } : {}) };
}
