export * from './cluster';
export * from './createExamples';
export * from './errors';
export * from './displayNames';
export * from './poll';
export * from './backend';
