export * from './DatabaseHistory';
export * from './History';
export * from '../../../testUtils/InMemoryHistory';
