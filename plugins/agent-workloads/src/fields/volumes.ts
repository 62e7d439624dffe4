import { readQuantity } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Answers } from './listChanges';

/** The services with a volume that an environment can install: the answer that installs each, and that of its size. */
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

const installed = (answers: Answers) =>
  SERVICES.filter(({ field, choice }) => answers[field] === choice);
const bytesOf = (size: unknown) => readQuantity(String(size));

/** The services with data that an environment with these answers does not use. */
export const unusedServices = (
  present: readonly string[],
  answers: Answers,
): string[] =>
  SERVICES.filter(
    service =>
      present.includes(service.name) && !installed(answers).includes(service),
  ).map(({ name }) => name);

/** The services whose volume would get another size. Kubernetes refuses that. */
export const resizedServices = (before: Answers, answers: Answers): string[] =>
  installed(before)
    .filter(service => installed(answers).includes(service))
    .filter(({ size }) => bytesOf(before[size]) !== bytesOf(answers[size]))
    .map(({ name }) => name);

export const exceedsStorage = (answers: Answers): boolean =>
  installed(answers).reduce(
    (sum, { size }) => sum + (bytesOf(answers[size]) ?? 0),
    0,
  ) > (bytesOf(answers.storage) ?? Infinity);
