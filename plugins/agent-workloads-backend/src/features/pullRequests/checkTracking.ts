import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import type { GitServers } from './GitServers';
import type { PullRequestStore } from './PullRequestStore';
import { GITLAB_ROLE_PROBLEM } from './toPullRequestView';
import { getCiResult, type TrackedPullRequest } from './tracking';

const MAX_HOSTS = 20;
const SAMPLE_SIZE = 200;
const MAX_REASONS = 3;

/** Reports what each Git server answered to the latest polls. It sends no request, so Setup uses none of the budget. */
export async function checkTracking(
  store: PullRequestStore,
): Promise<SetupLine[]> {
  const hosts = (await store.listHosts()).sort().slice(0, MAX_HOSTS);
  const lines = hosts.map(async host =>
    describeHost(host, await store.listOpen(host, SAMPLE_SIZE)),
  );
  return (await Promise.all(lines)).flat();
}

/** Warns before an environment's first pull request if Backstage has no credentials to track it. Takes its ConfigMap's data. */
export function checkTrackingCredentials(
  servers: GitServers,
  data: Record<string, string> = {},
): SetupLine[] {
  if (!['github', 'gitlab', 'gitea'].includes(data.git_provider ?? ''))
    return [];
  const hosts = (data.allowed_repositories ?? '')
    .split(',')
    .flatMap(url => URL.parse(url.trim())?.host || []);
  return [...new Set(hosts)].slice(0, MAX_HOSTS).flatMap(host => {
    try {
      servers.getApi(`https://${host}/owner/repository`);
      return [];
    } catch (error) {
      return {
        what: `Pull requests on ${host} won't be tracked`,
        healthy: true,
        warning: true,
        reason: getErrorMessage(error),
      };
    }
  });
}

function describeHost(host: string, pulls: TrackedPullRequest[]): SetupLine[] {
  if (pulls.length === 0) return [];
  const problems = pulls.flatMap(
    ({ problem, checks, staysUnchecked }) =>
      problem ?? checks?.problem ?? (staysUnchecked ? GITLAB_ROLE_PROBLEM : []),
  );
  // Runs work without tracking, so these are warnings.
  if (problems.length > 0)
    return [
      {
        what: `Some pull requests on ${host} can't be tracked fully`,
        healthy: true,
        warning: true,
        reason: [...new Set(problems)].slice(0, MAX_REASONS).join('. '),
      },
    ];
  return pulls.some(pull => getCiResult(pull) !== 'unread')
    ? [{ what: `Pull requests on ${host} are tracked`, healthy: true }]
    : [
        {
          what: `No CI result has been read from ${host} yet`,
          healthy: true,
          warning: true,
        },
      ];
}
