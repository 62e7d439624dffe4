export { checkEnvironment } from './checkEnvironment';
export { checkRecordedLitellm } from './checkLitellm';
export { linesOf, notChecked } from './environmentChecks';
export { judgedOrThrow } from './refusal';
