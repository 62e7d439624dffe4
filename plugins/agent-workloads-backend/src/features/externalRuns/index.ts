export { getPipelineName } from './buildExternalWorkload';
export { createExternalWorkload } from './createExternalWorkload';
