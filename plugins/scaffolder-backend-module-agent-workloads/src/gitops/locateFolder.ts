import {
  ANNOTATIONS,
  getEnvironmentFolder,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseAllDocuments } from 'yaml';
import { toJsonObject } from '../support/jsonObject';
import { KUSTOMIZATION } from './editKustomization';
import { toPipelinePath } from './planPullRequest';
import { selectFolder, type Files } from './readRepository';

export interface Subject {
  cluster: string;
  namespace: string;
  pipeline?: string;
}

interface Metadata {
  name?: unknown;
  namespace?: unknown;
  annotations?: Record<string, unknown>;
}

/** The metadata of a file's first object. Empty if there is none, or if it can't be read. */
export function readMetadata(text = ''): Metadata {
  const [document] = parseAllDocuments(text);
  const object = toJsonObject(document?.errors.length === 0 && document.toJS());
  const { name, namespace, annotations } = toJsonObject(object.metadata);
  return { name, namespace, annotations: toJsonObject(annotations) };
}

export const readOwner = (text?: string): unknown =>
  readMetadata(text).annotations?.[ANNOTATIONS.owner];

/** The platform's folder, and the one that applies without it, where earlier pull requests may have put the environment. */
const listFolders = (subject: Subject, folder?: string) => [
  getEnvironmentFolder(subject, folder),
  getEnvironmentFolder(subject),
];

/** Selects the files that {@link locateFolder} and the plans read. */
export function createFileFilter(
  subject: Subject,
  folder?: string,
): (path: string) => boolean {
  const folders = listFolders(subject, folder);
  return path =>
    /(\.ya?ml|\.md|\/Kustomization)$/.test(path) &&
    (folders.some(each => path.startsWith(`${each}/`)) ||
      path === toPipelinePath(subject.pipeline ?? '') ||
      /^([^/]+|(pipelines|company)\/[kK]ustomization[^/]*|(services\/[^/]+|extra)\/[^/]+)$/.test(
        path,
      ));
}

/** The folder that has the environment, or that will. It is the root in a repository that was created for it. */
export function locateFolder(
  files: Files,
  subject: Subject,
  folder?: string,
): string {
  const { annotations = {} } = readMetadata(files.get('catalog-info.yaml'));
  const isOwnRepository =
    files.has(KUSTOMIZATION) &&
    String(annotations['agent-workloads.io/cluster']) === subject.cluster &&
    String(annotations['agent-workloads.io/namespace']) === subject.namespace;
  const folders = listFolders(subject, folder);
  const existing = folders.find(each => selectFolder(files, each).size > 0);
  return (
    existing ?? (isOwnRepository ? '' : getEnvironmentFolder(subject, folder))
  );
}
