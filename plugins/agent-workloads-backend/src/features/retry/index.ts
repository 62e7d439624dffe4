export { findRunNowRefusals } from './operators/runCronWorkflow';
