export * from './ArgoServer';
export * from './ArgoServerGateResolver';
export * from './connectArgoServer';
export * from './HydratedWorkflows';
