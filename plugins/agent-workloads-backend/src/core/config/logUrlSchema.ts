import { LOG_URL_PLACEHOLDERS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isHttpUrl, text } from './configValues';

const KNOWN = LOG_URL_PLACEHOLDERS.map(name => `{${name}}`);
/** Other braces belong to the log system, as in Loki's `{pod="…"}`. */
const PLACEHOLDER = /\{\w+\}/g;
/** Teams choose the names of their pods, and must not choose the host with them. */
const FIXED_ORIGIN = /^https?:\/\/[^{}/\\?#@]+([/?#]|$)/i;

/** The address of a step's log in the company's log system. */
export const logUrlSchema = text.superRefine((url, { addIssue }) => {
  const message = findProblem(url);
  if (message) addIssue({ code: 'custom', message });
});

function findProblem(url: string): string | undefined {
  if (!FIXED_ORIGIN.test(url) || !isHttpUrl(url))
    return 'must be an http(s) URL without credentials, and with no placeholder in its host';
  const used = [...url.matchAll(PLACEHOLDER)].map(([match]) => match);
  const unknown = used.find(each => !KNOWN.includes(each));
  if (unknown)
    return `has the unknown placeholder ${unknown}. Use ${KNOWN.join(', ')}`;
  return used.includes('{pod}') || used.includes('{workflow}')
    ? undefined
    : 'must contain {pod} or {workflow}, with braces that are not URL-encoded';
}
