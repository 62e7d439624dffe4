export * from './assertResumable';
export * from './obtainApproval';
export * from './holdLaterSteps';
export * from './proposalInput';
export * from './readEarlierRuns';
export * from './repeatedSteps';
export * from './singleUse';
export { supportsTaskRecovery } from './supportsTaskRecovery';
