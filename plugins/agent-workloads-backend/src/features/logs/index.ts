export { readLogEnd } from './openLog';
