export { getApproval, getApprovalOfWorkload, withdrawRequest } from './answers';
export { isOwnRequest, submitRequest } from './submitRequest';
export { isUndecided } from './toApprovalView';
export { recordReceipt } from './recordReceipt';
export type { RequestServices } from './services';
