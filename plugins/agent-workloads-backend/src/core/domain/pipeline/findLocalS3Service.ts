const DNS_LABEL_PATTERN = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/**
 * Returns the Service name of an environment's own S3 server. Undefined if the endpoint in its ConfigMap leads
 * anywhere else. Pods look up a name without dots in their own namespace.
 *
 * @see https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
 */
export function findLocalS3Service(
  endpoint: string | undefined,
  namespace: string,
): string | undefined {
  const host = parseHostname(endpoint);
  const [service = '', ...rest] = host.split('.');
  const inNamespace = [
    [],
    [namespace],
    [namespace, 'svc'],
    [namespace, 'svc', 'cluster', 'local'],
  ].some(suffix => suffix.join('.') === rest.join('.'));
  // A number alone is an IP address.
  return inNamespace &&
    DNS_LABEL_PATTERN.test(service) &&
    service !== 'localhost' &&
    !/^\d+$/.test(service)
    ? service
    : undefined;
}

function parseHostname(endpoint: string | undefined): string {
  return endpoint && URL.canParse(endpoint) ? new URL(endpoint).hostname : '';
}
