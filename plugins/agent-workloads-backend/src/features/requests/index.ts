export { ApprovalRequests } from './ApprovalRequests';
export { RequestStore } from './RequestStore';
export { ApprovalAnswers } from './ApprovalAnswers';
export { REQUEST_DEPS } from './feature';
export { isUndecided } from './toApprovalView';
