export { checkEnvironment } from './environments/checkEnvironment';
export { listEnvironmentResponsibilities } from './environments/listEnvironmentResponsibilities';
export {
  checkUntestedSecrets,
  digestPlatformKeys,
  listUntestedSecrets,
  readTestedKeys,
} from './environments/untestedSecrets';
export { checkInheritedBucket } from './environments/inheritedBucket';
export { checkRecordedLitellm } from './environments/checkLitellm';
export { toCheckResults, skippedCheck } from './environments/environmentChecks';
export { kubeCallOrThrow } from './apply/kubeFailures';
export { TRIAL_TEMPLATE } from './apply/operations';
export { isPrepareJobRunning } from './environments/prepareJob';
export { isStaleSecretLine } from './environments/checkConfigSecrets';
export {
  checkOutdated,
  listNamespacesWithKeptSecrets,
} from './environments/checkOutdated';
export { CREATING_LABEL } from './argoNamespaces/writeArgoNamespace';
