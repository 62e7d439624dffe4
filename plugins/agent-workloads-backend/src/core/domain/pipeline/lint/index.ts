export * from './lintTemplate';
export * from './listStepRequirements';
export { findSecretReferences } from './secrets';
