const REGION = '[a-z]{2}(?:-[a-z]+)+-[0-9]+';
const PUBLIC_AWS = new RegExp(
  `^https://(s3(?:-fips)?(?:\\.dualstack)?)(?:[.-](${REGION}))?(\\.amazonaws\\.com(?:\\.cn)?)/?$`,
);

/**
 * Resolves the endpoint for the buckets of a region, because AWS serves a bucket only in its own region. Undefined for
 * other S3 stores and for private endpoints, which have a single address.
 */
export function resolveRegionalEndpoint(
  endpoint: string | undefined,
  region: string,
): { endpoint?: string; region: string } | undefined {
  // The authors of an environment choose the region, and it becomes part of a hostname.
  if (!new RegExp(`^${REGION}$`).test(region)) return undefined;
  if (endpoint === undefined) return { region };
  const [, service, , domain] = PUBLIC_AWS.exec(endpoint) ?? [];
  return service
    ? { endpoint: `https://${service}.${region}${domain}`, region }
    : undefined;
}

/** The endpoint that the AWS SDK uses if none is configured. */
export function resolveAwsEndpoint(region: string): string {
  const suffix = region.startsWith('cn-') ? '.cn' : '';
  return `https://s3.${region}.amazonaws.com${suffix}`;
}

/** The domain of a public S3 endpoint of AWS. Undefined for other endpoints. */
export function findAwsDomain(endpoint: string): string | undefined {
  return PUBLIC_AWS.exec(endpoint)?.[3];
}

/** The region in a public S3 endpoint of AWS. Undefined for the global one, and for other endpoints. */
export function findAwsRegion(endpoint = ''): string | undefined {
  return PUBLIC_AWS.exec(endpoint)?.[2];
}
