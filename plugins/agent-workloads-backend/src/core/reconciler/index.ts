export * from './ClusterController';
export * from './createControllerManager';
export * from './reconcile';
