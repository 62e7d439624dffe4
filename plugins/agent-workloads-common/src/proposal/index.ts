export * from './defaultAnswer';
export * from './parametersForm';
export * from './parseProposal';
export { problemOf } from './problemOf';
export * from './proposalNotes';
export * from './proposalSchema';
export { withoutNulls } from './withoutNulls';
export { exactNumbers } from './exactNumbers';
