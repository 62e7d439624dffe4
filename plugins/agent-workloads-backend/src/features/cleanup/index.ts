export { checkCleanup } from './checkCleanup';
export { cleanUpWorkload } from './cleanUpWorkload';
