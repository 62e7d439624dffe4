import { ConflictError, InputError } from '@backstage/errors';
import { escapeUnprintable, UNPRINTABLE } from '../manifests';
import { describePullRequest } from './describePullRequest';
import { listSecretsToCreate } from './emptySecrets';
import {
  locateFolder,
  readMetadata,
  readOwner,
  type Subject,
} from './locateFolder';
import {
  planEnvironmentChange,
  planPipelineChange,
  toPipelinePath,
  type FolderChange,
} from './planPullRequest';
import { selectFolder, type Files } from './readRepository';
import type { Repository } from './resolveRepository';

export interface PullRequestInput extends Subject {
  repository: Repository;
  stored: Files;
  /** What the template has written, relative to the environment's or the pipeline's folder. */
  rendered: Files;
  /** The version that the user reviewed, or `new`. */
  basis?: string;
  unattended?: boolean;
  hasOneCluster: boolean;
  /** What the reviewer should know about the cluster, as Markdown. */
  warnings?: readonly string[];
}

const ENVIRONMENT_FILE = 'configmap.yaml';

/** Releases up to 0.6.0 wrote a pipeline to the repository's root. That file names its namespace, but not its cluster. */
function isAtOldPath(
  { stored, namespace, pipeline = '', basis, hasOneCluster }: PullRequestInput,
  folder: Files,
): boolean {
  const path = toPipelinePath(pipeline);
  return (
    !folder.has(path) &&
    String(readMetadata(stored.get(path)).namespace) === namespace &&
    (hasOneCluster || basis !== 'new')
  );
}

/** Git may have what the cluster hasn't yet, so the form can't know that a name is taken. */
function assertMayWrite(
  input: PullRequestInput,
  path: string,
  owner: unknown,
  isChange: boolean,
): void {
  const { repository, stored, unattended } = input;
  if (unattended && !stored.has(path))
    throw new ConflictError(
      `No pull request was opened, because ${repository.url} has no file ${path}. Change it where its manifests are`,
    );
  const storedOwner = readOwner(stored.get(path));
  if (stored.has(path) && !isChange && storedOwner !== owner)
    throw new ConflictError(
      `No pull request was opened, because ${path} exists in ${
        repository.url
      }, and belongs to ${
        storedOwner ?? 'somebody else'
      }. Choose another name, or select "Change" when it has been applied`,
    );
}

/** One file that Kustomize refuses would stop the whole environment from syncing. */
function assertBuilds(
  { rendered, pipeline }: PullRequestInput,
  environment: Files,
): void {
  const taken = ['workflowtemplate.yaml', 'trial.yaml'].map(
    path => readMetadata(environment.get(path)).name,
  );
  if (pipeline && taken.includes(pipeline))
    throw new ConflictError(
      `No pull request was opened, because ${pipeline} is part of its environment. Choose another name, or change the environment`,
    );
  const [character] = [...rendered.values()].join('').match(UNPRINTABLE) ?? [];
  if (character)
    throw new InputError(
      `No pull request was opened, because a text has the control character ${escapeUnprintable(
        character,
      )}, which Kustomize can't read. Type that text again instead of pasting it`,
    );
}

/** Decides what a pull request writes, and into which folder of the repository. */
export function preparePullRequest(
  input: PullRequestInput,
): FolderChange & { folder: string; notes: string } {
  const { repository, stored, rendered, namespace, pipeline } = input;
  const basis = /^([0-9a-f]{8}|new)$/.test(input.basis ?? '')
    ? input.basis
    : undefined;
  const environmentFolder = locateFolder(stored, input, repository.folder);
  const environment = selectFolder(stored, environmentFolder);
  const staysAtOldPath =
    pipeline !== undefined && isAtOldPath(input, environment);
  const folder = staysAtOldPath ? '' : environmentFolder;
  const text =
    rendered.get(pipeline ? 'pipeline.yaml' : ENVIRONMENT_FILE) ?? '';
  const mainFile = [
    folder,
    pipeline ? toPipelinePath(pipeline) : ENVIRONMENT_FILE,
  ]
    .filter(Boolean)
    .join('/');
  assertMayWrite(
    input,
    mainFile,
    readOwner(text),
    basis !== undefined && basis !== 'new',
  );
  assertBuilds(input, environment);

  const change = pipeline
    ? planPipelineChange(
        selectFolder(stored, folder),
        {
          name: pipeline,
          text,
          namespace: staysAtOldPath ? undefined : namespace,
        },
        basis,
      )
    : planEnvironmentChange(environment, rendered, namespace, basis);
  const isElsewhere = !staysAtOldPath && !environment.has(ENVIRONMENT_FILE);
  const notes = describePullRequest(change, {
    provider: repository.provider,
    folder,
    secrets: listSecretsToCreate(rendered.get('README.md')),
    notes: [
      ...(input.warnings ?? []),
      ...(isElsewhere && pipeline
        ? [
            `**The environment's own manifests aren't in \`${folder}\`.** Make sure that your GitOps tool applies this folder. If a pull request for the environment is open, merge it first, and submit this pipeline again.`,
          ]
        : []),
      ...(isElsewhere && !pipeline && basis && basis !== 'new'
        ? [
            `**The environment exists, but \`${folder}\` doesn't have it yet.** If its manifests are in another place, change them there instead, or two copies will overwrite each other.`,
          ]
        : []),
    ],
  });
  return { ...change, folder, notes };
}
