export * from '../../storage/artifacts/ArtifactStores';
export * from './AuthorizedArtifacts';
export * from '../../storage/artifacts/S3ArtifactStore';
