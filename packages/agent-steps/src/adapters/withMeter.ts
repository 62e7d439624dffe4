import {
  jobPrefix,
  type UsageEntry,
  usageSchema,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasLimit, Meter } from '@agent-workloads/model-meter';
import { randomUUID } from 'node:crypto';
import { type ModelOptions, scopeOf, storeAccess } from '../options';
import type { Log } from '../ports';
import type { WorkFolder } from '../WorkFolder';
import { readBudget } from './agentInputs';
import { S3ObjectStore } from './S3ObjectStore';

/** Runs a step that calls the model. Under a budget, each pod also keeps its usage in S3, for later steps and retries. */
export async function withMeter<T extends ModelOptions>(
  step: (
    options: T,
    folder: WorkFolder,
    meter: Meter,
    log: Log,
  ) => Promise<void>,
  options: T,
  folder: WorkFolder,
  log: Log,
): Promise<void> {
  const budget = await readBudget(options.AGENT_DIR);
  const store = new S3ObjectStore({ ...storeAccess(options), log });
  const prefix = `${jobPrefix(scopeOf(options))}model-usage/${
    options.WORKFLOW_UID
  }/`;
  const earlier: UsageEntry[] = [];
  for (const key of hasLimit(budget) ? await store.list(prefix, 1000) : []) {
    const content = (await store.get(key)).toString();
    earlier.push(...usageSchema.parse(JSON.parse(content)).models);
  }
  const key = `${prefix}${randomUUID()}.json`;
  const share = async (content: string) => {
    if (!hasLimit(budget)) return;
    await store.put(key, Buffer.from(content), {
      contentType: 'application/json',
    });
  };
  const meter = new Meter({
    file: folder.usageFile,
    url: options.LITELLM_URL,
    budget,
    earlier,
    share,
  });
  await step(options, folder, meter, log).finally(() => meter.close());
}
