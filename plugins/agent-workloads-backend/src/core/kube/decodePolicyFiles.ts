import { readText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ConfigMap, PolicyFiles } from './storedObjects';

/**
 * Decodes a ConfigMap with policies. A file that can't be decoded exactly is reported, so that it
 * does not look absent.
 */
export function decodePolicyFiles({
  data = {},
  binaryData = {},
}: Pick<ConfigMap, 'data' | 'binaryData'>): Omit<PolicyFiles, 'version'> {
  const files = { ...data };
  const unreadable: Record<string, string> = {};
  for (const [name, base64] of Object.entries(binaryData)) {
    const read = readText(Buffer.from(base64, 'base64'));
    if ('text' in read) files[name] = read.text;
    else unreadable[name] = read.problem;
  }
  return { files, unreadable };
}
