export * from './DatabaseHistory';
export * from './History';
