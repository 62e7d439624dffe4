/**
 * The services of an environment, with the names of their values. `settings` go with the address, and the form asks
 * for them if a team brings its own service. `addressKey` is the key in the environment's ConfigMap.
 * @internal
 */
export const ENVIRONMENT_SERVICES = [
  {
    name: 's3',
    title: 'S3 storage',
    install: 'installS3',
    address: 's3Endpoint',
    addressKey: 's3_endpoint',
    settings: ['s3Region', 's3TemporaryKeys', 's3OwnAuthority', 's3Cidrs'],
    hasData: true,
  },
  {
    name: 'postgres',
    title: 'PostgreSQL',
    install: 'installPostgres',
    address: 'postgresDsn',
    addressKey: 'postgres_dsn',
    settings: ['postgresCidrs'],
    hasData: true,
  },
  {
    name: 'browserless',
    title: 'browser',
    install: 'installBrowserless',
    address: 'browserlessUrl',
    addressKey: 'browserless_url',
    settings: ['browserlessCidrs'],
    hasData: false,
  },
  {
    name: 'litellm',
    title: 'model',
    install: 'installLitellm',
    address: 'litellmUrl',
    addressKey: 'litellm_url',
    settings: ['modelName', 'litellmCidrs'],
    hasData: false,
  },
] as const;
