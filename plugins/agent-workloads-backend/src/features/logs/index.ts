export { readLogEnd } from './openLog';
export type { LogServices } from './services';
