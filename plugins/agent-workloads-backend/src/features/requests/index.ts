export { ApprovalRequests } from './ApprovalRequests';
export { ApprovalAnswers } from './ApprovalAnswers';
export { isUndecided } from './toApprovalView';
