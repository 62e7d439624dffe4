import { aWorkflow } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import type { ArgoArtifact, ArgoNode } from '../argo/types';
import { findConnectionProblem, locateArtifact } from './artifactLocation';

const s3 = { bucket: 'team', endpoint: 's3.example' };
const connection = aConnectedNamespace({
  artifacts: { bucket: 'team', prefix: 'ours/' },
});

it.each<[string, Partial<ArgoArtifact>, Partial<ArgoArtifact>]>([
  [
    's3://team/run/a, but Backstage may only read keys that start with ours/',
    { s3: { key: 'run/a' } },
    { s3 },
  ],
  [
    "s3://other/ours/a, but the connection's artifacts.bucket is team",
    { s3: { ...s3, bucket: 'other', key: 'ours/a' } },
    { s3 },
  ],
  [
    'on the server other.example instead of s3.example',
    { s3: { ...s3, endpoint: 'other.example', key: 'ours/a' } },
    { s3 },
  ],
  ['keys that are ambiguous', { s3: { key: 'ours/../a' } }, { s3 }],
  [
    'Google Cloud Storage at team/ours/a, and Backstage can only read S3',
    { s3: { key: 'ours/a' } },
    { gcs: { bucket: 'team' } },
  ],
  [
    'Azure Blob Storage at team/a,',
    { azure: { blob: 'a' } },
    { azure: { container: 'team' } },
  ],
  [
    'HTTP server at files.example/a,',
    { http: { url: 'https://me:secret@files.example/a?sig=secret' } },
    { s3 },
  ],
])('says "%s"', (text, output, artifactRepository) => {
  const workflow = aWorkflow('waiting', {
    status: { artifactRepositoryRef: { artifactRepository } },
  });
  const location = locateArtifact(workflow, {} as ArgoNode, {
    name: 'plan',
    ...output,
  });
  expect(location && findConnectionProblem(location, connection)).toContain(
    text,
  );
});
