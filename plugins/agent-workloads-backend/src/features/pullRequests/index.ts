export { PullRequestStore, type WorkloadPullRequest } from './PullRequestStore';
export { hasEnded } from './tracking';
