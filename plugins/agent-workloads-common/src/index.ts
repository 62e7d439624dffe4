/**
 * Shared by all packages of Agent Workloads: the custom resource, API types, permissions and validation.
 *
 * @packageDocumentation
 */
export * from './actionTotals';
export * from './amounts';
export * from './constants';
export * from './cron';
/** @internal */
export { showDirectionControls } from './directionControls';
export * from './environment';
/** @internal */
export { completePlatformValues } from './environment/platformValues';
export * from './crd.generated';
export * from './failedTries';
export * from './isRepositoryAllowed';
/** @internal */
export { isReadableName, isSecretName, isSecretValue } from './isSecretName';
export * from './keys';
export * from './launch';
export * from './manifest';
export * from './requestParameters';
export * from './resources';
export * from './api';
export * from './client';
/** @internal */
export { isWrite } from './client/isWrite';
export * from './permissions';
export * from './phases';
export * from './proposal';
export * from './text';
export * from './validation';
export {
  getListPrice,
  type ListPrice,
  type ListPriceOptions,
} from './listPrice';
export { usageSchema, type UsageEntry } from './usageSchema';
