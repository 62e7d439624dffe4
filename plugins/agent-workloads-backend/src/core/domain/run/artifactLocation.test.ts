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
    "gs://team/ours/a, but the connection's artifacts.endpoint isn't https://storage.googleapis.com",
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

describe('with Cloud Storage', () => {
  const gcs = { bucket: 'team', keyFormat: 'ours/{{pod.name}}' };
  const endpoint = 'https://storage.googleapis.com';
  const findProblem = (
    output: Partial<ArgoArtifact>,
    artifactRepository: Partial<ArgoArtifact> = { gcs },
  ) => {
    const workflow = aWorkflow('waiting', {
      status: { artifactRepositoryRef: { artifactRepository } },
    });
    const location = locateArtifact(workflow, {} as ArgoNode, {
      name: 'plan',
      ...output,
    });
    const artifacts = { bucket: 'team', prefix: 'ours/', endpoint };
    return location
      ? findConnectionProblem(location, { ...connection, artifacts })
      : 'not stored';
  };

  it('allows a key in the repository, which Argo prefers to an s3 section', () => {
    const output = { gcs: { key: 'ours/a' } };
    expect(findProblem(output)).toBeUndefined();
    expect(findProblem(output, { s3, gcs })).toBeUndefined();
  });

  it.each<[string, Partial<ArgoArtifact>]>([
    [
      'gs://team/theirs/a, but Backstage may only',
      { gcs: { key: 'theirs/a' } },
    ],
    ['gs://other/ours/a, but', { gcs: { bucket: 'other', key: 'ours/a' } }],
    ['instead of storage.googleapis.com', { s3: { ...s3, key: 'ours/a' } }],
  ])('says "%s"', (text, output) => {
    expect(findProblem(output)).toContain(text);
  });
});
