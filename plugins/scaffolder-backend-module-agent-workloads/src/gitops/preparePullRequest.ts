import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, InputError } from '@backstage/errors';
import { escapeUnprintable, UNPRINTABLE } from '../manifests';
import type { ClusterCheck } from './checkCluster';
import { assertOtherObjectsStay } from './assertOtherObjectsStay';
import { compareObjects } from './compareObjects';
import { describePullRequest, type Warning } from './describePullRequest';
import { KUSTOMIZATION } from './editKustomization';
import { listSecretsToCreate } from './emptySecrets';
import { formatSubject, locateFolder, type Subject } from './locateFolder';
import {
  planEnvironmentChange,
  planPipelineChange,
  toPipelinePath,
  type FolderChange,
} from './planPullRequest';
import { readMetadata } from './readObjects';
import { selectFolder, type Files } from './RepositoryReader';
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
  removeData?: boolean;
  requester?: string;
  clusterCheck?: ClusterCheck;
  /** The addresses of other open pull requests for the same subject. */
  otherPullRequests?: readonly string[];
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
    String(readMetadata(path, stored.get(path)).namespace) === namespace &&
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
  const { owner: storedOwner, problem } = readMetadata(path, stored.get(path));
  if (problem && !isChange) throw new InputError(problem);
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
    path => readMetadata(path, environment.get(path)).name,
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
): FolderChange & { folder: string; description: string } {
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
  const { owner, annotations } = readMetadata(mainFile, text);
  const isChange = basis !== undefined && basis !== 'new';
  assertMayWrite(input, mainFile, owner, isChange);
  assertBuilds(input, environment);

  const files = selectFolder(stored, folder);
  const change = pipeline
    ? planPipelineChange(
        files,
        {
          name: pipeline,
          text,
          namespace: staysAtOldPath ? undefined : namespace,
        },
        basis,
      )
    : planEnvironmentChange(files, rendered, input, basis);
  // Without a checksum, a changed line may just be from an earlier release. In a kustomization, it is a company's own.
  const edits = change.overwritten.filter(
    ({ path, isCertain }) => isCertain || path === KUSTOMIZATION,
  );
  if (input.unattended && edits.length > 0)
    throw new ConflictError(
      `No pull request was opened, because it would overwrite other edits in the repository: ${edits
        .map(({ path, cause }) => `${path} ${cause}`)
        .join('; ')}`,
    );
  if (input.unattended && !pipeline) assertOtherObjectsStay(files, rendered);

  const { changes, unreadable } = compareObjects(files, change);
  const warnings: Warning[] = [
    ...(input.clusterCheck?.warnings ?? []),
    ...unreadable.map(detail => ({
      text: "**A file can't be read, so check its diff for a new owner and other changes:**",
      detail,
    })),
    ...(input.otherPullRequests ?? []).map(url => ({
      text: `**Another pull request for it is open,** and may conflict: ${encodeURI(
        url,
      )}`,
    })),
  ];
  const isElsewhere = !staysAtOldPath && !environment.has(ENVIRONMENT_FILE);
  if (isElsewhere && (pipeline || isChange))
    warnings.push({
      text: pipeline
        ? "**The environment's own manifests aren't in this folder.** Make sure that your GitOps tool applies it. If a pull request for the environment is open, merge that first, and submit this pipeline again."
        : "**The environment exists, but this folder doesn't have it yet.** If its manifests are in another place, change them there instead, or two copies will overwrite each other.",
    });
  const purpose =
    annotations[ANNOTATIONS.description] ?? annotations[ANNOTATIONS.title];
  const description = describePullRequest({
    ...change,
    subject: formatSubject(input),
    folder,
    requester: input.requester,
    unattended: input.unattended,
    purpose: purpose?.toString(),
    isNew: !stored.has(mainFile),
    owner,
    ownersBefore: [
      readMetadata(mainFile, stored.get(mainFile)).owner,
      input.clusterCheck?.owner,
    ].flatMap(before => before ?? []),
    changes,
    warnings,
    leftover: repository.provider === 'gitlab' ? change.unneeded : [],
    secrets: listSecretsToCreate(
      rendered.get('README.md'),
      files.get('README.md'),
    ),
  });
  return { ...change, folder, description };
}
