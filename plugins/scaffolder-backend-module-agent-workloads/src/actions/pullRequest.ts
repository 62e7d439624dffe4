import { randomUUID } from 'node:crypto';
import {
  PHRASES,
  shortDigest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  resolveSafeChildPath,
  type UrlReaderService,
} from '@backstage/backend-plugin-api';
import type { Config } from '@backstage/config';
import {
  createTemplateAction,
  serializeDirectoryContents,
} from '@backstage/plugin-scaffolder-node';
import { checkCluster } from '../gitops/checkCluster';
import type { OpenPullRequest } from '../gitops/GitHostApi';
import { readEnvironmentFiles } from '../gitops/locateFolder';
import { preparePullRequest } from '../gitops/preparePullRequest';
import { RepositoryReader, type Files } from '../gitops/RepositoryReader';
import { resolveRepository } from '../gitops/resolveRepository';
import { SOURCE_PATH, writeFolder } from '../gitops/writeFolder';
import {
  createExamples,
  withReadableErrors,
  type BackendOptions,
} from '../support';

const ID = 'agent-workload:pull-request:prepare';
/** These become parts of paths and of the branch's name. */
const DNS_LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

async function readFolder(workspacePath: string, path: string): Promise<Files> {
  const files = await serializeDirectoryContents(
    resolveSafeChildPath(workspacePath, path),
  );
  return new Map(files.map(file => [file.path, file.content.toString()]));
}

/** Compares rendered manifests with a GitOps repository. Backstage's own actions then open the pull request. */
export const createPullRequestAction = ({
  config,
  reader,
  repositories = new RepositoryReader(config, reader),
  ...backend
}: BackendOptions & {
  config: Config;
  reader: UrlReaderService;
  repositories?: RepositoryReader;
}) =>
  createTemplateAction({
    id: ID,
    description:
      "Reads an environment's folder from a GitHub or GitLab repository, and prepares the files and the description of a pull request for the environment or one of its pipelines. Pass the outputs to `publish:github:pull-request` or `publish:gitlab:merge-request`. A dry run treats the repository as empty.",
    supportsDryRun: true,
    examples: createExamples(
      { id: 'git', name: 'Compare with Git', action: ID },
      {
        "Prepare a pull request for the platform's repository": {
          cluster: 'production',
          namespace: 'team-a',
          path: 'environment',
        },
      },
    ),
    schema: {
      input: {
        cluster: z =>
          z
            .string()
            .regex(DNS_LABEL)
            .describe("The name of the environment's cluster."),
        namespace: z =>
          z
            .string()
            .regex(DNS_LABEL)
            .describe('The namespace of the environment.'),
        pipeline: z =>
          z
            .string()
            .regex(DNS_LABEL)
            .describe(
              'The name of the pipeline, if the pull request is for one instead of the environment.',
            )
            .optional(),
        path: z =>
          z
            .string()
            .describe(
              "The workspace folder with the environment's rendered files, or with the pipeline's `pipeline.yaml`.",
            ),
        repoUrl: z =>
          z
            .string()
            .describe(
              'The repository, as a web address or from a `RepoUrlPicker`. Default: the one that `agentWorkloads.provisioning.sharedServices` names for the cluster.',
            )
            .optional(),
        basis: z =>
          z
            .string()
            .describe(
              'The value of the form field `AgentWorkloadChanges`. The step fails if the cluster has another version. Unless it identifies an existing one, the step also fails if the repository has this environment or pipeline with another owner.',
            )
            .optional(),
        unattended: z =>
          z
            .boolean()
            .describe(
              'If true, the step fails with a `ConflictError` unless the repository already has this environment or pipeline, and also if the change would overwrite an edit. It opens no second pull request for the same change. At a rate limit, it fails instead of waiting. Default: `false`.',
            )
            .optional(),
        removeData: z =>
          z
            .boolean()
            .describe(
              'Whether to remove unused services that have a volume. Default: `false`, which keeps them running.',
            )
            .optional(),
      },
      output: {
        publishTo: z =>
          z
            .enum(['github', 'gitlab', 'none'])
            .describe(
              "Which host's action must open the pull request. `none` if the repository already has these files, or with `proposedUrl`.",
            ),
        proposedUrl: z =>
          z
            .string()
            .describe(
              'With `unattended`, the pull request that is already open for the same change.',
            )
            .optional(),
        repoUrl: z =>
          z
            .string()
            .describe('The repository, in the format of the publish actions.'),
        branchName: z =>
          z
            .string()
            .describe(
              "A name for the pull request's branch, which differs for each task.",
            ),
        targetBranchName: z =>
          z
            .string()
            .describe(
              "The branch that the platform names. Absent for the repository's default branch.",
            )
            .optional(),
        sourcePath: z =>
          z
            .string()
            .describe(
              "The workspace folder with the files that differ from the repository's.",
            ),
        targetPath: z =>
          z
            .string()
            .describe(
              'The folder in the repository that those files go to. Absent for its root.',
            )
            .optional(),
        filesToDelete: z =>
          z
            .array(z.string())
            .describe(
              'The generated files that are no longer needed, relative to `targetPath`.',
            ),
        description: z =>
          z
            .string()
            .describe(
              "The pull request's whole description, as Markdown: who asks, what changes, and what to check before merging.",
            ),
      },
    },
    handler: ctx =>
      withReadableErrors(
        ctx.signal,
        'No pull request was opened.',
        async () => {
          const { input, workspacePath } = ctx;
          const { cluster, namespace, pipeline } = input;
          const repository = resolveRepository(config, cluster, input.repoUrl);
          const { provider, repoUrl, branch } = repository;
          const { logger, signal, isDryRun } = ctx;
          const { unattended } = input;
          const reading = { logger, signal, unattended };
          // A dry run shows its files to the user, who may not be allowed to read the repository.
          const open =
            unattended && !isDryRun
              ? await repositories.listOpenPullRequests(repository, reading)
              : [];
          const stored = isDryRun
            ? new Map<string, string>()
            : await readEnvironmentFiles(
                isWanted =>
                  repositories.readFiles(repository, isWanted, reading),
                input,
                repository.folder,
              );
          const rendered = await readFolder(workspacePath, input.path);
          const prefix = pipeline
            ? `pipeline-${cluster}-${namespace}-${pipeline}`
            : `environment-${cluster}-${namespace}`;
          const others = open.filter(other =>
            new RegExp(`^${prefix}(-[0-9a-f]{8}){1,2}$`).test(other.branch),
          );
          const { written, unneeded, folder, description } = preparePullRequest(
            {
              ...input,
              repository,
              stored,
              rendered,
              requester: ctx.user?.ref,
              clusterCheck: await checkCluster(backend, ctx, {
                ...input,
                manifest: rendered.get('pipeline.yaml'),
              }),
              otherPullRequests: others.map(({ url }) => url),
              hasOneCluster:
                config.getOptionalConfigArray('agentWorkloads.clusters')
                  ?.length === 1,
            },
          );
          // The digest identifies an update. The task's ID follows, so that a leftover branch is never in the way.
          const stem = unattended
            ? `${prefix}-${shortDigest(
                JSON.stringify([branch, folder, [...written].sort()]),
              )}`
            : prefix;
          const findSame = (list: readonly OpenPullRequest[]) =>
            list.find(other => other.branch.startsWith(`${stem}-`))?.url;
          const proposedUrl =
            unattended && !isDryRun && written.size > 0
              ? (findSame(others) ??
                (await repositories.proposals.claim(
                  `${repository.url} ${stem}`,
                  () =>
                    repositories
                      .listOpenPullRequests(repository, reading)
                      .then(findSame),
                  reading,
                )))
              : undefined;
          if (proposedUrl) {
            logger.info(`${PHRASES.proposed}${proposedUrl}`);
            ctx.output('proposedUrl', proposedUrl);
          } else if (!isDryRun)
            await repositories.writes.reserve(
              repository,
              written.size,
              reading,
            );
          await writeFolder(workspacePath, written);
          ctx.logger.info(
            `Files that differ in ${repository.url}/${folder}: ${
              [...written.keys()].join(', ') || 'none'
            }`,
          );
          const suffix = (ctx.task?.id ?? randomUUID()).slice(0, 8);
          ctx.output(
            'publishTo',
            written.size > 0 && !proposedUrl ? provider : 'none',
          );
          ctx.output('repoUrl', repoUrl);
          ctx.output('branchName', `${stem}-${suffix}`);
          if (branch) ctx.output('targetBranchName', branch);
          ctx.output('sourcePath', SOURCE_PATH);
          if (folder) ctx.output('targetPath', folder);
          ctx.output('filesToDelete', unneeded);
          ctx.output('description', description);
        },
      ),
  });
