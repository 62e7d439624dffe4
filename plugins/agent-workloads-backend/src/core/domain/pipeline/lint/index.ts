export * from './lintTemplate';
export * from './listStepRequirements';
export { readSafeSecrets } from './secretsBeforeGate';
export { findSecretReferences } from './secrets';
