import { readFileSync, statSync } from 'node:fs';
import { readText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import type { HistoryGate } from './backend';

const MAX_BYTES = 200 * 2 ** 20;
const HISTORY_MS = 90 * 86_400_000;

/** Strict, because a misspelled `objected` would count as an approval. */
const gateSchema = z.strictObject({
  pipeline: z.string().default('pipeline'),
  at: z.iso.datetime({
    offset: true,
    error: 'Write the time like 2026-01-05T09:30:00Z',
  }),
  by: z.string(),
  fromList: z.boolean().optional(),
  outcome: z.enum(['approved', 'rejected']),
  actions: z.array(
    z.strictObject({
      id: z.string().optional(),
      title: z.string(),
      description: z.string().optional(),
      kind: z.string().optional(),
      use: z.string().optional(),
      destructive: z.boolean().optional(),
      parameters: z.record(z.string(), z.unknown()).optional(),
      objected: z.boolean().optional(),
    }),
  ),
});

/** The gates of each pipeline in a JSON Lines file, oldest first. */
export function readHistory(path: string): Map<string, HistoryGate[]> {
  if (statSync(path).size > MAX_BYTES)
    throw new Error(`${path} is larger than 200 MiB. Split it by pipeline`);
  const read = readText(readFileSync(path));
  if ('problem' in read) throw new Error(`${path}: ${read.problem}`);
  const pipelines = new Map<string, HistoryGate[]>();
  for (const [index, line] of read.text.split(/\r\n?|\n/).entries()) {
    if (line.trim() === '') continue;
    const gate = parseGate(line, `${path}, line ${index + 1}`);
    if (!pipelines.has(gate.pipeline)) pipelines.set(gate.pipeline, []);
    pipelines.get(gate.pipeline)?.push(gate);
  }
  if (pipelines.size === 0) throw new Error(`${path} has no gates`);
  for (const [name, gates] of pipelines) {
    gates.sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
    const [first, last] = [gates[0]?.at ?? '', gates.at(-1)?.at ?? ''];
    if (Date.parse(last) - Date.parse(first) <= HISTORY_MS)
      throw new Error(
        `The gates of ${name} cover at most 90 days, so nothing is left to measure. Add later ones`,
      );
  }
  return pipelines;
}

function parseGate(line: string, where: string): z.infer<typeof gateSchema> {
  try {
    // The backend repairs half a surrogate pair in the same way.
    const repair = (_: string, value: unknown) =>
      typeof value === 'string' ? value.replace(/\p{Cs}/gu, '\ufffd') : value;
    return gateSchema.parse(JSON.parse(line, repair));
  } catch (error) {
    throw new Error(
      error instanceof z.ZodError
        ? `${where}: ${z.prettifyError(error)}`
        : `${where} isn't JSON. Write each gate as one object on one line`,
    );
  }
}
