import { isDeepStrictEqual } from 'node:util';
import {
  ENVIRONMENT_SERVICES,
  listPlatformDefaults,
  MERGED_LISTS,
  readEnvironmentValue,
  shortDigest,
  type PlatformRecord,
  type ValueQuestion,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ExtractedValues } from './extractEnvironmentValues';
import { formatValue } from './formatValue';
import { compareWithShipped, isShippedRepository } from './litellmImage';

/** What the platform shares in a cluster, as values for environments. */
export type SharedValues = Readonly<Record<string, unknown>>;

/** What tells the platform's values from a team's. */
export interface ValueSources {
  shared: SharedValues;
  record: PlatformRecord | undefined;
  /** The IDs of the questions that were answered with "the platform's". */
  platformValues: readonly string[];
  /** The names of the Secrets that exist. */
  secrets: readonly string[];
}

/** Whether a value follows the platform, and what nobody has answered yet. Until then, the environment keeps it. */
interface Verdict {
  follows: boolean;
  question?: ValueQuestion;
}

const FOLLOWS: Verdict = { follows: true };
const OWN: Verdict = { follows: false };

/** The form has no field for these, so the platform's value applies if there is one. */
const PLATFORM_WINS = [
  'agentImage',
  'apiServerCidrs',
  'apiServerPorts',
  'dnsPeers',
];

function ask(
  { platformValues }: ValueSources,
  question: Omit<ValueQuestion, 'id'>,
): Verdict {
  const id = shortDigest(JSON.stringify([question.name, question.value]));
  return platformValues.includes(id)
    ? FOLLOWS
    : { follows: false, question: { id, ...question } };
}

const isRecordedAsOwn = ({ record }: ValueSources, name: string) =>
  record !== undefined &&
  !(name in record.values) &&
  !record.undecided.includes(name);

const isSame = (a: unknown, b: unknown) =>
  Array.isArray(a) && Array.isArray(b)
    ? isDeepStrictEqual(new Set(a), new Set(b))
    : isDeepStrictEqual(a, b);

/** A value is certainly the platform's if the record says so, or if the platform has the same one today. */
function judgeValue(
  found: ExtractedValues,
  sources: ValueSources,
  name: string,
): Verdict {
  const value = readEnvironmentValue(found, name);
  const today = readEnvironmentValue(sources.shared, name);
  if (value === null) return FOLLOWS;
  if (isRecordedAsOwn(sources, name)) return OWN;
  if (isSame(value, today) || isSame(value, sources.record?.values[name]))
    return FOLLOWS;
  return ask(sources, {
    name,
    value: formatValue(value),
    platformValue: formatValue(today),
  });
}

function judgeDefault(
  found: ExtractedValues,
  sources: ValueSources,
  name: string,
): Verdict {
  const today = readEnvironmentValue(sources.shared, name);
  const wins = name === 'agentImage' || found.networkRules === 'strict';
  if (PLATFORM_WINS.includes(name) && wins && today !== null) return FOLLOWS;
  // No environment works without this image, and the form has no field for another.
  if (name === 'agentImage') return OWN;
  if (!name.startsWith('images.')) return judgeValue(found, sources, name);
  const image = String(readEnvironmentValue(found, name));
  // The form replaces a vulnerable LiteLLM itself, and never downgrades one that somebody has updated.
  if (
    name === 'images.litellm' &&
    (compareWithShipped(String(today)) === 'older' ||
      (compareWithShipped(image) !== 'unknown' &&
        compareWithShipped(image) !== 'same' &&
        sources.record?.values[name] !== image))
  )
    return OWN;
  return isShippedRepository(name.slice('images.'.length), image)
    ? FOLLOWS
    : judgeValue(found, sources, name);
}

function judgeEntry(
  sources: ValueSources,
  name: string,
  entry: string,
): Verdict {
  const { record, shared } = sources;
  const has = (list: unknown) => Array.isArray(list) && list.includes(entry);
  if (has(record?.alsoOwn[name])) return OWN;
  if (has(record?.values[name])) return FOLLOWS;
  if (record && !record.undecided.includes(name)) return OWN;
  return has(shared[name])
    ? FOLLOWS
    : ask(sources, { name, value: entry, platformValue: '' });
}

function judgeService(
  found: ExtractedValues,
  sources: ValueSources,
  { name, address, hasData }: (typeof ENVIRONMENT_SERVICES)[number],
): Verdict {
  const { shared, record, secrets } = sources;
  const value = readEnvironmentValue(found, address);
  const today = readEnvironmentValue(shared, address);
  const secret = `secrets.${name}`;
  const isRecorded = record?.values[address] === value;
  if (isRecordedAsOwn(sources, address) && isRecordedAsOwn(sources, secret))
    return OWN;
  if (today === null) return isRecorded ? FOLLOWS : OWN;
  if (value !== today)
    return isRecorded && !hasData
      ? FOLLOWS
      : ask(sources, {
          name: address,
          value: formatValue(value),
          platformValue: formatValue(today),
          ...(hasData && { movesData: true }),
        });
  // A team may use the platform's server with credentials of its own.
  const [source, platformSource] = [found, shared].map(values =>
    String(readEnvironmentValue(values, secret) ?? 'existing'),
  );
  return isRecorded ||
    source === platformSource ||
    !secrets.includes(`agent-workloads-${name}`)
    ? FOLLOWS
    : ask(sources, {
        name: secret,
        value: source ?? '',
        platformValue: platformSource ?? '',
      });
}

/** Removes the platform's values from those of an environment, so that an update gets today's instead. */
export function separatePlatformValues(
  found: ExtractedValues,
  sources: ValueSources,
): {
  own: ExtractedValues;
  sharedServices: string[];
  questions: ValueQuestion[];
} {
  const questions: ValueQuestion[] = [];
  const follows = (verdict: Verdict) => {
    if (verdict.question) questions.push(verdict.question);
    return verdict.follows;
  };
  // With the legacy rules, a team's list replaces the platform's, like any other value.
  const lists = found.networkRules === 'strict' ? MERGED_LISTS : [];
  const followed = listPlatformDefaults(found).filter(
    name =>
      !lists.some(list => list === name) &&
      follows(judgeDefault(found, sources, name)),
  );
  const omitFollowed = <T>(values: Record<string, T>, prefix = '') =>
    Object.fromEntries(
      Object.entries(values).filter(
        ([name]) => !followed.includes(prefix + name),
      ),
    );
  const own: ExtractedValues = {
    ...omitFollowed(found),
    quota: found.quota,
    storage: found.storage,
    images: omitFollowed(found.images, 'images.'),
  };
  for (const name of lists)
    own[name] = found[name]?.filter(
      entry => !follows(judgeEntry(sources, name, entry)),
    );
  const sharedServices = ENVIRONMENT_SERVICES.filter(
    service =>
      found[service.address] &&
      !found[service.install] &&
      follows(judgeService(found, sources, service)),
  ).map(({ name }) => name);
  return { own, sharedServices, questions };
}
