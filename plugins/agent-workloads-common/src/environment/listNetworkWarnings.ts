import type { z } from 'zod';
import { CHANGE_PIPELINE, splitUrls } from './changeValues';
import { locateEndpoint } from './endpoints';
import { isInternetRange } from './isInternetRange';
import { NETWORK_FIELDS } from './networkValues';
import { hostOf } from './noProxy';
import { planEgress, type Destination } from './planEgress';
import { PLATFORM_FIELDS } from './platformValues';
import {
  flag,
  hosts,
  object,
  proxyExceptions,
  text,
  url,
} from './valueSchemas';

const endpoint = url(
  ['http:', 'https:', 'ws:', 'wss:', 'postgres:', 'postgresql:'],
  '',
);

/** A form has these values before it has all the others. */
const SCHEMA = object({
  ...NETWORK_FIELDS,
  namespace: text(),
  pipeline: text(/^/, ''),
  s3Identity: PLATFORM_FIELDS.s3Identity,
  s3Endpoint: endpoint,
  postgresDsn: endpoint,
  browserlessUrl: endpoint,
  litellmUrl: endpoint,
  proxyUrl: endpoint,
  noProxy: proxyExceptions,
  allowedHosts: hosts,
  allowedRepositories: text(/^/, '').transform(urls =>
    splitUrls(urls)
      .filter(each => URL.canParse(each))
      .join(),
  ),
  installS3: flag,
  installPostgres: flag,
  installBrowserless: flag,
  installLitellm: flag,
}).transform(values => {
  const isChange = values.pipeline === CHANGE_PIPELINE;
  // An installed service has a rule for its pods, so its address doesn't matter.
  return {
    ...values,
    s3Endpoint: values.installS3 ? '' : values.s3Endpoint,
    s3Identity: values.installS3 || isChange ? undefined : values.s3Identity,
    postgresDsn: values.installPostgres || isChange ? '' : values.postgresDsn,
    browserlessUrl:
      values.installBrowserless || isChange ? '' : values.browserlessUrl,
    litellmUrl: values.installLitellm ? '' : values.litellmUrl,
    allowedRepositories: isChange ? values.allowedRepositories : '',
  };
});

type Values = z.output<typeof SCHEMA>;

const LOOPBACK = /^(localhost|127(\.\d+){3}|::1)$/;

function findBlockedEndpoint(
  name: string,
  address: string,
  values: Values,
): string[] {
  const host = hostOf(address);
  if (!host) return [];
  if (LOOPBACK.test(host))
    // Without isolation, steps may be processes on the backend's machine.
    return values.testIsolation
      ? [
          `In a pod, ${host} is the pod itself, so steps won't reach ${name}. Use an address that works in the cluster`,
        ]
      : [];
  const { namespace } = locateEndpoint(address, values);
  return namespace && !values.serviceNamespaces.includes(namespace)
    ? [
        `The network rules would block ${name} at ${host}. Add ${namespace} to its namespaces (serviceNamespaces)`,
      ]
    : [];
}

function listOpenRules(values: Values, services: readonly Service[]): string[] {
  const { apiServer, proxy, exposesProxy } = planEgress(values);
  const warnings = services.flatMap(([name, address, destination, value]) =>
    address && destination?.isPublic
      ? `The IP ranges of ${name} at ${hostOf(
          address,
        )} are unknown, so steps without internet access can reach every public address on port ${
          destination.port
        }. A private address is blocked unless a value covers it. Enter its ranges (${value}), or its namespace (serviceNamespaces) if it runs in the cluster`
      : [],
  );
  if (apiServer.cidrs.length === 0)
    warnings.push(
      `The API server's addresses are unknown, so every step can reach every address on port ${apiServer.ports.join(
        ' and ',
      )}. Set apiServerCidrs in the cluster's values`,
    );
  const ranges = services.flatMap(
    ([, address, destination]) => (address && destination?.cidrs) || [],
  );
  for (const cidr of [...apiServer.cidrs, ...ranges].filter(isInternetRange))
    warnings.push(
      `The range ${cidr} opens the internet to steps without internet access. Enter narrower ranges`,
    );
  if (values.proxyUrl && proxy.isPublic && proxy.cidrs.length === 0)
    warnings.push(
      `The network rules would block the proxy at ${hostOf(
        values.proxyUrl,
      )} if its address is private. In that case, add it to serviceCidrs`,
    );
  if (exposesProxy)
    warnings.push(
      "Steps without internet access can reach the internet through the proxy. Add the model to the hosts that bypass it (noProxy), and keep the proxy off the services' namespaces and ports",
    );
  return warnings;
}

/** Argo takes only the host and port of an S3 endpoint, and the steps take all of it. */
function findMisreadEndpoint({ s3Endpoint }: Values): string[] {
  if (!s3Endpoint) return [];
  const { origin, pathname, search, hash, hostname } = new URL(s3Endpoint);
  if (pathname !== '/' || search || hash)
    return [
      `Argo uses only ${origin} of the S3 endpoint, but the steps use all of ${s3Endpoint}. Remove the rest, and enter the bucket in its own field`,
    ];
  return /^(?!bucket\.vpce-).+\.s3[.-].*amazonaws\.com$/.test(hostname)
    ? [
        `The S3 endpoint ${hostname} includes a bucket, which Argo and the steps would add again. Use the region's endpoint, such as https://s3.eu-central-1.amazonaws.com`,
      ]
    : [];
}

type Service = [
  name: string,
  address: string,
  destination?: Destination,
  value?: string,
];

/**
 * What an environment's network rules would block or leave open. Invalid values get no warnings, because
 * `completeEnvironmentValues` refuses them.
 * @internal
 */
export function listNetworkWarnings(given: unknown): string[] {
  const { data: values } = SCHEMA.safeParse(given);
  if (!values) return [];
  const egress = planEgress(values);
  const services: Service[] = [
    ['the S3 store', values.s3Endpoint, egress.s3, 's3Cidrs'],
    [
      'the S3 credentials endpoint',
      values.s3Identity?.credentialsUrl ?? '',
      egress.s3Credentials,
      's3Identity.cidrs',
    ],
    ['the database', values.postgresDsn, egress.postgres, 'postgresCidrs'],
    [
      'the browser',
      values.browserlessUrl,
      egress.browserless,
      'browserlessCidrs',
    ],
    ['the model', values.litellmUrl, egress.litellm, 'litellmCidrs'],
    ['the proxy', values.proxyUrl],
    ...splitUrls(values.allowedRepositories).map((address): Service => [
      'the Git server',
      address,
    ]),
    ...splitUrls(values.allowedHosts).map((host): Service => [
      'the private host',
      `http://${host}`,
    ]),
  ];
  const warnings = [
    ...findMisreadEndpoint(values),
    ...services.flatMap(([name, address]) =>
      findBlockedEndpoint(name, address, values),
    ),
    ...(values.networkRules === 'strict'
      ? listOpenRules(values, services)
      : [
          'The environment keeps the network rules of an earlier version, which can leave HTTPS open to every step. They also ignore dnsPeers, apiServerPorts and the ranges of services, such as s3Cidrs. The new rules (networkRules: strict) fix both',
        ]),
  ];
  return [...new Set(warnings)];
}
