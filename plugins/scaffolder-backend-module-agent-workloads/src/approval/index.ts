export * from './assertContinues';
export * from './decide';
export * from './holdLaterSteps';
export * from './proposalInput';
