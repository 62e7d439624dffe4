const REGION = '[a-z]{2}(?:-[a-z]+)+-[0-9]+';
const PUBLIC_AWS = new RegExp(
  `^https://(s3(?:-fips)?(?:\\.dualstack)?)(?:[.-]${REGION})?(\\.amazonaws\\.com(?:\\.cn)?)/?$`,
);

/**
 * Where the same account reads buckets of a region. AWS serves a bucket only in its own region. Undefined for other
 * stores and private endpoints, which have one address.
 */
export function resolveRegionalEndpoint(
  endpoint: string | undefined,
  region: string,
): { endpoint?: string; region: string } | undefined {
  // The authors of an environment choose the region, and it becomes a part of a host's name.
  if (!new RegExp(`^${REGION}$`).test(region)) return undefined;
  if (endpoint === undefined) return { region };
  const [, service, domain] = PUBLIC_AWS.exec(endpoint) ?? [];
  return service
    ? { endpoint: `https://${service}.${region}${domain}`, region }
    : undefined;
}
