export { PolicyHealth } from './PolicyHealth';
export { addOwnEngines, PolicyEngines } from './PolicyEngines';
