export * from './lintTemplate';
export * from './runNeeds';
export { secretsIn } from './secrets';
