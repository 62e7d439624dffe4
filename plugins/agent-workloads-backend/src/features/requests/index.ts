export { ApprovalRequests } from './ApprovalRequests';
export { RequestTable } from './RequestTable';
