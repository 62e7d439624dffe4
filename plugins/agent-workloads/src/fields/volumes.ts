import { readQuantity } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Answers } from './listChanges';

/**
 * Installable services that have a volume. Each is installed if `field` equals
 * `choice`, and `size` names the field for its volume size.
 */
const SERVICES = [
  {
    name: 'postgres',
    field: 'postgres',
    choice: 'install',
    size: 'postgresSize',
  },
  { name: 'versitygw', field: 's3', choice: 'versitygw', size: 's3Size' },
  { name: 'minio', field: 's3', choice: 'install', size: 's3Size' },
];

const listInstalledServices = (answers: Answers) =>
  SERVICES.filter(({ field, choice }) => answers[field] === choice);
const parseBytes = (size: unknown) => readQuantity(String(size));

/** The services with data that an environment with these answers does not use. */
export const listUnusedServices = (
  present: readonly string[],
  answers: Answers,
): string[] =>
  SERVICES.filter(
    service =>
      present.includes(service.name) &&
      !listInstalledServices(answers).includes(service),
  ).map(({ name }) => name);

/** The services whose volume would get another size. Kubernetes refuses that. */
export const listResizedServices = (
  before: Answers,
  answers: Answers,
): string[] =>
  listInstalledServices(before)
    .filter(service => listInstalledServices(answers).includes(service))
    .filter(
      ({ size }) => parseBytes(before[size]) !== parseBytes(answers[size]),
    )
    .map(({ name }) => name);

export const exceedsStorage = (answers: Answers): boolean =>
  listInstalledServices(answers).reduce(
    (sum, { size }) => sum + (parseBytes(answers[size]) ?? 0),
    0,
  ) > (parseBytes(answers.storage) ?? Infinity);
