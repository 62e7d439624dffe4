export { deleteTeamRules, revokeAutoApprovals } from './revokeAutoApprovals';
