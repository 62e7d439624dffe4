import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { readText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyText } from './RegoEngine';

export async function readPolicyFile(file: string): Promise<PolicyText> {
  const name = basename(file);
  try {
    const read = readText(await readFile(file));
    if ('text' in read) return { name, text: read.text };
    throw new Error(`${name}: ${read.problem}`);
  } catch (error) {
    throw new Error(
      `Can't read the policy ${file}. Check agentWorkloads.policy.file in app-config`,
      { cause: error },
    );
  }
}
