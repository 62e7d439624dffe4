export { PolicyHealth } from './PolicyHealth';
export { addBuiltInEngines, PolicyEngines } from './PolicyEngines';
