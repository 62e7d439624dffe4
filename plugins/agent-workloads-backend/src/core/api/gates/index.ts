export * from './AuthorizedApprovals';
export * from './viewer';
