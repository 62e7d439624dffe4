import { fromHttp } from '@aws-sdk/credential-provider-http';
import { fromTokenFile } from '@aws-sdk/credential-provider-web-identity';
import { describeError, StepError } from '../StepError';

const TIMEOUT_MS = 5_000;

/** The credential endpoint failed, so the store wasn't asked. */
export class S3IdentityError extends Error {}

/** The SDK's default chain would end at the instance metadata service, and use the role of the node. */
function selectProvider(credentialsUrl: string, region: string) {
  if (process.env.AWS_WEB_IDENTITY_TOKEN_FILE) {
    return fromTokenFile({
      clientConfig: {
        endpoint: credentialsUrl,
        region,
        maxAttempts: 1,
        requestHandler: {
          connectionTimeout: TIMEOUT_MS,
          requestTimeout: TIMEOUT_MS,
          throwOnRequestTimeout: true,
        },
      },
    });
  }
  if (process.env.AWS_CONTAINER_CREDENTIALS_FULL_URI) {
    return fromHttp({ timeout: TIMEOUT_MS, maxRetries: 0 });
  }
  throw new StepError(
    'The cluster gave this pod no identity for S3. For IRSA, set the role in s3Identity.serviceAccountAnnotations. For Pod Identity, associate a role with the service account agent-workloads-workflow of this namespace.',
  );
}

/**
 * Exchanges the token that IRSA or Pod Identity injects into the pod for S3 credentials. Like Argo's executor, it
 * connects without the company's proxy.
 */
export function fromPodIdentity(credentialsUrl: string, region: string) {
  const provider = selectProvider(credentialsUrl, region);
  return () =>
    provider().catch((cause: unknown) => {
      throw new S3IdentityError(
        `no credentials from ${credentialsUrl}: ${describeError(cause)}`,
        { cause },
      );
    });
}
