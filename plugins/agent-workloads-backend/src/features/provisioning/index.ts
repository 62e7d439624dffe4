export * from './AuthorizedEnvironments';
export * from './AuthorizedProvisioning';
export * from './createProvisioning';
