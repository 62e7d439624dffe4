import type { Config } from '@backstage/config';
import { z } from 'zod';
import { normalizeTemplateRef } from '../domain/actions/templateRef';
import { httpUrl, numberInRange, strict, text } from './configValues';

/** The minimum secret length of the Standard Webhooks specification. */
const MIN_SECRET_BYTES = 24;

/** The claim that `withInteractiveClaim` adds. */
export const DEFAULT_CLAIM = 'interactive';

/** Every Backstage user token has these, so they can't tell a browser from an MCP client. */
const STANDARD_CLAIMS = ['iss', 'sub', 'aud', 'iat', 'exp', 'uip'];

const webhookSchema = strict({
  origin: httpUrl
    .refine(
      url =>
        !URL.canParse(url) || new URL(url).href === `${new URL(url).origin}/`,
      'must have no path and no password, e.g. https://bot.example.com',
    )
    .transform(url => new URL(url).origin),
  secret: text.trim().refine(secret => {
    const key = secret.replace(/^whsec_/, '');
    const bytes = Buffer.from(key, 'base64');
    return bytes.length >= MIN_SECRET_BYTES && bytes.toString('base64') === key;
  }, `must have at least ${MIN_SECRET_BYTES} bytes in Base64, e.g. from \`echo whsec_$(openssl rand -base64 32)\``),
  payload: z.enum(['full', 'short'], 'must be full or short').optional(),
});

const templateRef = text
  .transform(normalizeTemplateRef)
  .pipe(z.string('must name a template, e.g. template:default/database'));

/** The section `approvals`. */
export const approvalsSchema = z.object({
  cluster: text.optional(),
  namespace: text.optional(),
  pipeline: text.default('approvals'),
  /** Subjects of services that may ask without a person. */
  services: z.array(text).default([]),
  /** Who is asked for a rule that an approver may not add. */
  governors: z.array(text).default([]),
  maxOpenRequests: numberInRange(1, 100_000).optional(),
  requiredClaim: z
    .union([z.literal(false), text], 'must be the name of a claim, or false')
    // Environment variables give false as a string.
    .transform(claim => (claim === 'false' ? false : claim))
    .refine(
      claim => !claim || !STANDARD_CLAIMS.includes(claim),
      'must be a claim that your sign-in resolver adds, e.g. interactive. The tokens of MCP clients have this one too',
    )
    .optional(),
  webhooks: z.array(webhookSchema).default([]),
  withoutPeople: strict({
    actions: z.array(text).default([]),
    templates: z.array(templateRef).default([]),
  }).prefault({}),
});

type ApprovalsSection = z.infer<typeof approvalsSchema>;

export type ApprovalsConfig = Omit<ApprovalsSection, 'requiredClaim'> & {
  /** Undefined if every token of a user may decide. */
  requiredClaim?: string;
  /** True if MCP clients can get a user's token through Backstage's OAuth sign-in. */
  isOAuthEnabled?: boolean;
};

/** Requires a claim while OAuth is on, because nothing else tells a client's token from its user's. */
export function applyOAuthSettings(
  section: ApprovalsSection,
  root: Config,
): ApprovalsConfig {
  const isOAuthEnabled = hasOAuthClients(root);
  const claim = section.requiredClaim ?? (isOAuthEnabled && DEFAULT_CLAIM);
  return { ...section, isOAuthEnabled, requiredClaim: claim || undefined };
}

/** Reads the same keys as Backstage's auth backend, where the stable key replaces the experimental one. */
function hasOAuthClients(root: Config): boolean {
  if (root.getOptionalConfigArray('auth.staticClients')?.length) return true;
  const metadataDocuments = root.has('auth.clientIdMetadataDocuments')
    ? 'clientIdMetadataDocuments'
    : 'experimentalClientIdMetadataDocuments';
  return [metadataDocuments, 'experimentalDynamicClientRegistration'].some(
    key => root.getOptionalBoolean(`auth.${key}.enabled`),
  );
}
