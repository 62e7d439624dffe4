export { ApprovalRequests } from './ApprovalRequests';
export { RequestStore } from './RequestStore';
