import {
  decodeFreeText,
  validateBucket,
  validateJobId,
  validatePrefix,
  validateTargetUrl,
  type RunScope,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { CompanyProxy } from './egress/CompanyProxy';
import { StepError } from './StepError';

export type Environment = Record<string, string | undefined>;

const checked = (validate: (value: string) => string | undefined) =>
  z.string().superRefine((value, context) => {
    const problem = validate(value);
    if (problem) {
      context.addIssue({ code: 'custom', message: problem });
    }
  });

/** Uids and namespaces become parts of object keys and thread ids. */
export const identifier = z
  .string()
  .regex(
    /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
    'must be lower-case letters, digits and "-"',
  );

const freeText = z.string().transform((value, context) => {
  const text = decodeFreeText(value === '' ? '""' : value);
  if (text === undefined) {
    context.addIssue({ code: 'custom', message: 'must be a JSON string' });
    return z.NEVER;
  }
  return text;
});

/** A key that goes into a header. For one that a header can't have, the HTTP client would print the key. */
const keyOf = (secret: string) =>
  z
    .string()
    .trim()
    .regex(
      /^[\t -~\u00a0-\u00ff]*$/,
      `has a line break or another character that no key has. Correct the Secret agent-workloads-${secret}`,
    );

const wholeNumber = (min: number, max: number) =>
  z.coerce.number().int().min(min).max(max);

const httpUrl = (protocols: string[]) =>
  z.string().refine(
    value => {
      try {
        return protocols.includes(new URL(value).protocol);
      } catch {
        return false;
      }
    },
    `must be a URL that starts with ${protocols.map(p => `${p}//`).join(' or ')}`,
  );

const targetUrls = z.string().transform((value, context): string[] => {
  const fail = (message: string) => {
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  };
  let urls: unknown;
  try {
    urls = JSON.parse(value);
  } catch {
    return fail('must be a JSON array of URLs');
  }
  const list = z.array(z.string()).min(1).max(50).safeParse(urls);
  if (!list.success) {
    return fail('must be a JSON array of 1 to 50 URLs');
  }
  for (const url of list.data) {
    const problem = validateTargetUrl(url);
    if (problem) {
      return fail(`${problem}: ${JSON.stringify(url.slice(0, 200))}`);
    }
  }
  return [...new Set(list.data.map(url => new URL(url).href))];
});

const allowedHosts = z
  .string()
  .default('')
  .transform((value, context): string[] => {
    const entries = value
      .split(',')
      .map(entry => entry.trim().toLowerCase())
      .filter(Boolean);
    const bad = entries.find(
      entry => !/^(\[[0-9a-f:.]+\]|[-a-z0-9.]+):[0-9]{1,5}$/.test(entry),
    );
    if (bad !== undefined) {
      context.addIssue({
        code: 'custom',
        message: `must be host:port pairs separated by commas, not ${JSON.stringify(
          bad,
        )}`,
      });
    }
    return entries;
  });

const scope = {
  NAMESPACE: identifier,
  WORKLOAD_UID: identifier,
  WORKFLOW_UID: identifier,
  PREFIX: checked(validatePrefix),
  JOB_ID: checked(validateJobId),
};

const s3 = {
  BUCKET: checked(validateBucket),
  S3_ENDPOINT: httpUrl(['http:', 'https:']),
  S3_REGION: z.string().min(1).default('us-east-1'),
  S3_ACCESS_KEY: keyOf('s3').min(1).optional(),
  S3_SECRET_KEY: z.string().trim().min(1).optional(),
  S3_SESSION_TOKEN: keyOf('s3').optional(),
  /** Replaces the keys if the pod has an identity. */
  S3_CREDENTIALS_URL: httpUrl(['http:', 'https:']).optional(),
  /** How long each operation waits for an unavailable object store. */
  S3_PATIENCE_SECONDS: wholeNumber(0, 300).default(60),
};

/** The usual variables. The environment has them only behind a company's proxy. */
const network = {
  HTTPS_PROXY: httpUrl(['http:', 'https:']).optional(),
  NO_PROXY: z.string().default(''),
};

type Variables<T extends z.ZodRawShape> = z.infer<z.ZodObject<T>>;

/** Where the files of a job are. */
export const scopeOf = (options: Variables<typeof scope>): RunScope => ({
  prefix: options.PREFIX,
  namespace: options.NAMESPACE,
  workloadUid: options.WORKLOAD_UID,
  jobId: options.JOB_ID,
});

export const companyProxy = (options: Variables<typeof network>) =>
  options.HTTPS_PROXY === undefined
    ? undefined
    : new CompanyProxy(options.HTTPS_PROXY, options.NO_PROXY);

function readS3Credentials(options: Variables<typeof s3>) {
  if (options.S3_CREDENTIALS_URL) {
    return { credentialsUrl: options.S3_CREDENTIALS_URL };
  }
  if (!options.S3_ACCESS_KEY || !options.S3_SECRET_KEY) {
    throw new StepError(
      'The step has no credentials for S3. Set S3_ACCESS_KEY and S3_SECRET_KEY, or S3_CREDENTIALS_URL.',
    );
  }
  return {
    accessKeyId: options.S3_ACCESS_KEY,
    secretAccessKey: options.S3_SECRET_KEY,
    sessionToken: options.S3_SESSION_TOKEN,
  };
}

/** How a step reaches its object store. */
export const storeAccess = (options: Variables<typeof s3>) => ({
  endpoint: options.S3_ENDPOINT,
  region: options.S3_REGION,
  bucket: options.BUCKET,
  ...readS3Credentials(options),
  patienceSeconds: options.S3_PATIENCE_SECONDS,
});

const postgresDsn = httpUrl(['postgres:', 'postgresql:']).refine(
  value => new URL(value).password === '',
  'must not hold a password; put it in the Secret agent-workloads-postgres',
);

const postgres = {
  POSTGRES_DSN: postgresDsn,
  POSTGRES_USER: z.string().min(1),
  POSTGRES_PASSWORD: z.string().min(1),
};
export type DatabaseOptions = Variables<typeof postgres>;

const flag = (preset: 'true' | 'false') =>
  z
    .enum(['true', 'false'])
    .default(preset)
    .transform(value => value === 'true');

export const scraperOptions = z.object({
  ...scope,
  ...network,
  ...s3,
  ...postgres,
  /** Uids of failed runs whose finished crawl this run uses, separated by commas. */
  CONTINUES: z
    .string()
    .default('')
    .transform(text => text.split(',').filter(Boolean)),
  TARGET_URLS: targetUrls,
  MAX_PAGES: wholeNumber(1, 500).default(60),
  FOLLOW_LINKS: flag('true'),
  ALLOWED_HOSTS: allowedHosts,
  POD_NAME: z.string().default('local'),
  /** How long a pod that does not answer keeps the lease on the crawl. */
  LEASE_SECONDS: wholeNumber(1, 600).default(10),
  /** How long the step waits for PostgreSQL in one outage. */
  POSTGRES_PATIENCE_SECONDS: wholeNumber(0, 300).default(60),
});
export type ScraperOptions = z.infer<typeof scraperOptions>;

/** New services need time to start, and no person waits for this Job. */
const patienceOfSetup = wholeNumber(0, 600).default(300);

export const bucketOptions = z.object({
  ...s3,
  S3_PATIENCE_SECONDS: patienceOfSetup,
});
export type BucketOptions = z.infer<typeof bucketOptions>;

export const prepareOptions = bucketOptions.extend({
  ...postgres,
  POSTGRES_PATIENCE_SECONDS: patienceOfSetup,
});
export type PrepareOptions = z.infer<typeof prepareOptions>;

const browser = {
  ...network,
  /** If every capture fails for this time, the step continues with the screenshots that it has. */
  BROWSER_PATIENCE_SECONDS: wholeNumber(0, 300).default(60),
  ALLOWED_HOSTS: allowedHosts,
  BROWSERLESS_URL: httpUrl(['ws:', 'wss:', 'http:', 'https:']),
  BROWSERLESS_TOKEN: z.string().default(''),
  /** The browser reaches this pod's egress proxy at this address. */
  POD_IP: z.union([z.ipv4(), z.ipv6()]).default('127.0.0.1'),
};
export type BrowserOptions = Variables<typeof browser>;

const model = {
  ...network,
  LITELLM_URL: httpUrl(['http:', 'https:']),
  LITELLM_API_KEY: keyOf('litellm').min(1),
  MODEL: z.string().min(1).default('agent-vision'),
  MODEL_REQUESTS_PER_MINUTE: wholeNumber(1, 6000).default(20),
};
export type ModelOptions = Variables<typeof model> & RunOptions;

const run = {
  ...scope,
  ...s3,
  /** The portal's files are in its folder `in`. */
  AGENT_DIR: z.string().min(1).default('/agent'),
};
export type RunOptions = Variables<typeof run>;

const threshold = {
  NOTIFY_THRESHOLD: z.coerce.number().min(0).default(0),
};

const proposal = {
  ...threshold,
  /** To link the screenshots, and to say why nothing was found. */
  MAX_CAPTURES: wholeNumber(0, 30).optional(),
  PROPOSE_CLEANUP: flag('false'),
  ANALYZE_SITE: flag('false'),
  MAX_TEXT_CHARACTERS: z.coerce.number().optional(),
};
export type ProposalOptions = Variables<typeof proposal>;

export const screenshotOptions = z.object({
  ...scope,
  ...browser,
  MAX_CAPTURES: wholeNumber(0, 30).default(6),
  /** The step fails with fewer screenshots. With 0 it continues without any. */
  MIN_CAPTURES: wholeNumber(0, 30).default(1),
});
export type ScreenshotOptions = z.infer<typeof screenshotOptions>;

export const domOptions = z.object({
  ...run,
  ...proposal,
  ...browser,
  BROWSERLESS_URL: browser.BROWSERLESS_URL.optional(),
  /** The pipeline has an artifact for the published screenshots of changed pages. */
  STORES_EARLIER_SCREENSHOTS: flag('false'),
  /** The step `model-reading` follows, and proposes the actions. */
  USE_MODEL: flag('false'),
});
export type DomOptions = z.infer<typeof domOptions>;

export const modelReadingOptions = z.object({ ...run, ...proposal, ...model });
export type ModelReadingOptions = z.infer<typeof modelReadingOptions>;

export const synthesisOptions = z.object({
  ...run,
  ...threshold,
  ...model,
  OBJECTIVE: freeText.pipe(z.string().min(1).max(32_768)),
  REVISION_FEEDBACK: freeText.default(''),
  USE_MODEL: flag('false'),
  /** The pipeline has artifacts for the CSV file and the chart. */
  STORES_ATTACHMENTS: flag('false'),
});
export type SynthesisOptions = z.infer<typeof synthesisOptions>;

/** Validates the environment variables. Errors name the variable but not its value, which may be secret. */
export function readOptions<T extends z.ZodType>(
  schema: T,
  environment: Environment,
): z.infer<T> {
  const result = schema.safeParse(environment);
  if (result.success) {
    return result.data;
  }
  const problems = result.error.issues.map(({ path, message }) => {
    const name = path.join('.');
    return environment[name] === undefined
      ? `${name} is missing`
      : `${name}: ${message}`;
  });
  throw new StepError(
    `The step got unusable parameters, nothing was started. ${problems.join(
      '. ',
    )}`,
  );
}
