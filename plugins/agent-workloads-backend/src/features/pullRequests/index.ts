export { PullRequestStore, type WorkloadPullRequest } from './PullRequestStore';
export { hasEnded } from './tracking';
export { checkTracking, checkTrackingCredentials } from './checkTracking';
export { GitServers } from './GitServers';
