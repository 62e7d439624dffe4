import { z } from 'zod';

/** URL parameters with credentials for databases and browsers, e.g. `?token=`. */
const CREDENTIAL = /pass|token|secret|key|user/i;
/** Line breaks and other control characters would change the YAML that gets the values. */
const PLAIN = /^[^\p{Cc}\p{Zl}\p{Zp}]*$/u;
export const CIDR =
  /^(((25[0-5]|2[0-4]\d|[01]?\d?\d)\.){3}(25[0-5]|2[0-4]\d|[01]?\d?\d)\/(3[0-2]|[0-2]?\d)|[0-9a-f:]+\/(12[0-8]|1[01]\d|\d?\d))$/;
const MAX_TEXT = 2000;
const MAX_ITEMS = 50;
const MAX_PORT = 65_535;

const NO_TEXT = `must be text of at most ${MAX_TEXT} characters`;
const NO_OBJECT = 'must be an object';

const formProblem = (value: string, form: RegExp) =>
  form.test(value)
    ? undefined
    : `${JSON.stringify(value)} has an invalid format`;

/** Forms send an empty text for an empty field, and people write e.g. `cpu: 8`. */
function asText(given: unknown) {
  if (given === '') return undefined;
  return typeof given === 'number' ? String(given) : given;
}

/** A text with a check. Without `preset`, it must be there. */
export function checkedText(
  problemOf: (value: string) => string | undefined,
  preset?: string,
  characters = PLAIN,
) {
  const schema = z
    .string({
      error: ({ input }) => (input === undefined ? 'is missing' : NO_TEXT),
    })
    .max(MAX_TEXT, { error: NO_TEXT, abort: true })
    .superRefine((value, context) => {
      const problem = formProblem(value, characters) ?? problemOf(value);
      if (problem) context.addIssue(problem);
    });
  return z.preprocess(
    asText,
    preset === undefined ? schema : schema.default(preset),
  );
}

export const text = (form = PLAIN, preset?: string) =>
  checkedText(value => formProblem(value, form), preset);

export const url = (protocols: string[], preset?: string) =>
  checkedText(value => {
    if (!URL.canParse(value)) return `${JSON.stringify(value)} is not a URL`;
    const { protocol, username, password, searchParams } = new URL(value);
    if (!protocols.includes(protocol) || !value.startsWith(`${protocol}//`))
      return `must start with ${protocols.join('// or ')}//`;
    return username ||
      password ||
      [...searchParams.keys()].some(name => CREDENTIAL.test(name))
      ? 'must not hold credentials; they go into a Secret'
      : undefined;
  }, preset);

const HOST = /^([-a-z0-9.]+|\[[0-9a-f:.]+\]):([1-9][0-9]{0,4})$/;

const EXCEPTION =
  /^((\*?\.)?[-a-z0-9]+(\.[-a-z0-9]+)*|[0-9.]+\/[0-9]{1,2}|[0-9a-f]*:[0-9a-f:.]+(\/[0-9]{1,3})?)$/;

/** People paste hosts with commas, spaces or line breaks between them. */
const hostsIn = (given: string) =>
  given
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean);

/** Hosts with commas between them. */
const hostList = (isRight: (host: string) => boolean, form: string) =>
  z.preprocess(
    given => (typeof given === 'string' ? hostsIn(given).join(', ') : given),
    checkedText(value => {
      const wrong = hostsIn(value).find(host => !isRight(host));
      return wrong === undefined
        ? undefined
        : `${JSON.stringify(wrong)} must be ${form}`;
    }, ''),
  );

export const hosts = hostList(
  host => Number(HOST.exec(host)?.[2]) <= MAX_PORT,
  'a host and its port, e.g. crm.example:443',
);

/** As in the variable NO_PROXY. */
export const proxyExceptions = hostList(
  host => EXCEPTION.test(host),
  'a host, a domain or an address range, e.g. .corp.example or 10.0.0.0/8',
);

export const flag = z.preprocess(
  given => given ?? false,
  z.boolean('must be true or false'),
);

export const limit = z.preprocess(
  given => (given === '' ? undefined : (given ?? undefined)),
  z.number('must be a number').positive('must be above 0').optional(),
);

function describeListProblem(given: unknown, form: RegExp): string {
  const example =
    form === CIDR ? 'ranges, e.g. [10.1.2.0/24, 10.1.3.4/32]' : 'valid names';
  const rule = `must be a list of at most ${MAX_ITEMS} ${example}`;
  const wrong = Array.isArray(given)
    ? given.find(item => typeof item !== 'string' || !form.test(item))
    : undefined;
  return wrong === undefined
    ? rule
    : `${rule}, but has ${JSON.stringify(wrong).slice(0, 100)}`;
}

export const list = (form: RegExp, preset: string[] = []) =>
  z.preprocess(
    given => (Array.isArray(given) && given.length === 0 ? undefined : given),
    z
      .custom<string[]>(
        given =>
          Array.isArray(given) &&
          given.length <= MAX_ITEMS &&
          given.every(item => typeof item === 'string' && form.test(item)),
        { error: ({ input }) => describeListProblem(input, form) },
      )
      .default(preset),
  );

export const object = <T extends z.ZodRawShape>(fields: T) =>
  z.preprocess((given = {}) => given, z.object(fields, NO_OBJECT));

export function objects<T extends z.ZodRawShape>(what: string, fields: T) {
  const problem = `must be a list of at most ${MAX_ITEMS} ${what}`;
  return z.preprocess(
    given => given ?? [],
    z.array(z.object(fields, NO_OBJECT), problem).max(MAX_ITEMS, problem),
  );
}

export const DNS_LABEL = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

export const port = checkedText(value =>
  /^[1-9][0-9]*$/.test(value) && Number(value) <= MAX_PORT
    ? undefined
    : `must be a port from 1 to ${MAX_PORT}`,
).transform(Number);
