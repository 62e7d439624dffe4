import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runStep } from './support/runStep';
import { openS3Front, type S3Front } from './support/s3Front';
import { openS3, S3_CREDENTIALS, tempFolder } from './support/services';
import { openSts } from './support/sts';

let folder: Awaited<ReturnType<typeof tempFolder>>;
let s3: Awaited<ReturnType<typeof openS3>>;
let sts: Awaited<ReturnType<typeof openSts>>;
/** Stands in for the company's proxy and the instance metadata service, which must get no request. */
let bystander: S3Front;

beforeAll(async () => {
  folder = await tempFolder('identity');
  s3 = await openS3(folder.path);
  sts = await openSts({
    ...S3_CREDENTIALS,
    host: '127.0.0.1',
    isTrusted: token => token === 'good-token',
  });
  bystander = await openS3Front(s3.endpoint);
  bystander.fail('unavailable');
  for (const token of ['good-token', 'bad-token'])
    await writeFile(join(folder.path, token), token);
});
afterAll(async () => {
  sts?.close();
  await Promise.allSettled([bystander?.close(), s3?.stop()]);
  await folder?.remove();
});

const irsa = (token: string) => ({
  AWS_ROLE_ARN: 'arn:aws:iam::111122223333:role/team-a',
  AWS_WEB_IDENTITY_TOKEN_FILE: join(folder.path, token),
});
const podIdentity = (token: string) => ({
  AWS_CONTAINER_CREDENTIALS_FULL_URI: `${sts.url}/v1/credentials`,
  AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: join(folder.path, token),
});

async function prepareBucket(injected: Record<string, string>) {
  const result = await runStep('prepare-bucket', join(folder.path, 'work'), {
    BUCKET: 'team-a-artifacts',
    S3_ENDPOINT: s3.endpoint,
    S3_CREDENTIALS_URL: sts.url,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: bystander.endpoint,
    HTTP_PROXY: bystander.endpoint,
    HTTPS_PROXY: bystander.endpoint,
    NODE_USE_ENV_PROXY: '1',
    ...injected,
  });
  expect(bystander.log).toEqual([]);
  return result;
}

it.each([
  ['IRSA', irsa],
  ['Pod Identity', podIdentity],
])('reaches the store with %s', async (_, inject) => {
  const { code, output } = await prepareBucket(inject('good-token'));
  expect(code, output).toBe(0);
});

it('names the role as the cause of a refused token, without retrying or printing it', async () => {
  const { code, output } = await prepareBucket(irsa('bad-token'));
  expect(code).toBe(1);
  expect(output).toMatch(/Not trusted.*role trusts the service account/);
  expect(output).not.toMatch(/bad-token|trying again/);
});

it("doesn't use the node's role if the pod has no identity", async () => {
  const { code, output } = await prepareBucket({});
  expect(code).toBe(1);
  expect(output).toContain('s3Identity.serviceAccountAnnotations');
});
