import type { JsonObject } from '@backstage/types';
import { z } from 'zod';
import { file, isHttpUrl, numberInRange, text } from './configValues';

const OPA_URL_MESSAGE =
  'must be the http(s) URL of an OPA server, without user, query and fragment';

/** Refuses settings of the other engine: they would have no effect. */
export const policySchema = z
  .object({
    /** `built-in`, `opa`, or the name of an engine that a backend module adds. */
    engine: text.default('built-in'),
    timeoutMs: numberInRange(100, 60_000).default(5_000),
    timeZone: text
      .refine(isTimeZone, 'must be an IANA time zone')
      .default('UTC'),
    file: file.optional(),
    confirmedRevision: text.optional(),
    settings: z.custom<JsonObject>().optional(),
    opa: z
      .object({
        url: text.refine(isPlainUrl, OPA_URL_MESSAGE),
        token: text
          .regex(
            /^[\x21-\x7e]+$/,
            'must contain only ASCII characters, without spaces and line breaks',
          )
          .optional(),
      })
      .optional(),
  })
  .superRefine((policy, { addIssue }) => {
    const refuse = (key: 'file' | 'settings' | 'opa', why: string) => {
      if (policy[key] !== undefined)
        addIssue({
          code: 'custom',
          path: [key],
          message: `has no effect here: ${why}`,
        });
    };
    if (policy.engine !== 'opa') {
      refuse('opa', 'it needs policy.engine: opa');
      return;
    }
    refuse('file', 'the OPA server gets its policy from its own bundle');
    refuse(
      'settings',
      'the OPA server reads its own data. Put the settings into data.agent_workloads.settings there',
    );
    if (!policy.opa)
      addIssue({
        code: 'custom',
        path: ['opa', 'url'],
        message: OPA_URL_MESSAGE,
      });
  });

/** The policy engine and its settings. */
export type PolicyConfig = Omit<z.output<typeof policySchema>, 'timeZone'>;

function isPlainUrl(url: string): boolean {
  if (!isHttpUrl(url)) return false;
  const { username, password, search, hash } = new URL(url);
  return [username, password, search, hash].every(part => part === '');
}

/** Whether a text names an IANA time zone. */
function isTimeZone(timeZone: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone }));
  } catch {
    return false;
  }
}
