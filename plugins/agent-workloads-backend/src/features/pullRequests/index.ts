export { PullRequestStore, type WorkloadPullRequest } from './PullRequestStore';
export { findReported } from './discoverPullRequests';
export { toPullRequestView } from './toPullRequestView';
export { hasEnded, type TrackedPullRequest } from './tracking';
export { checkTracking, checkTrackingCredentials } from './checkTracking';
export { GitServers } from './GitServers';
