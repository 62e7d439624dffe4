export { CHANGE_PIPELINE, type ChangeEnvironmentValues } from './changeValues';
export {
  completeEnvironmentValues,
  ENVIRONMENT_IMAGES,
  NO_PIPELINE,
  type EnvironmentValues,
} from './completeEnvironmentValues';
export * from './buildPlatformFields';
export * from './fillPlaceholders';
export * from './getEnvironmentFolder';
export * from './isInternetRange';
export * from './isShippedObject';
export * from './listNetworkWarnings';
export * from './listValueProblems';
export * from './templateVersion.generated';
export * from './digest';
export * from './limits';
export * from './neededSecrets';
export * from './pipelineParts';
export * from './platformRecord';
export * from './readSecrets';
export * from './readStepCommand';
export * from './services';
export type { NetworkValues } from './networkValues';
export type { PlatformValues } from './platformValues';
/** @internal */
export { PLATFORM_KEYS } from './platformValues';
export { isInNoProxy } from './noProxy';
