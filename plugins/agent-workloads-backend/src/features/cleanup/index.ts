export { checkCleanup } from './checkCleanup';
export { cleanUpWorkload } from './cleanUpWorkload';
export type { CleanupServices } from './services';
