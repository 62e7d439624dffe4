export * from './assertContinues';
export * from './decide';
export * from './proposalInput';
