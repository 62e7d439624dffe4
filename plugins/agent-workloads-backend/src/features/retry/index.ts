export {
  authorizeCronRun,
  findOperatorRefusal,
  findRunNowRefusals,
  readCronWorkflow,
  resolveOperatorRequest,
  submitCronRun,
  type CronRequest,
} from './operators/runCronWorkflow';
export { toRepairTarget, withRequestName } from './operators/writeRepair';
export type { RepairServices } from './services';
