import { BaselineStore } from '../baseline/BaselineStore';
import { ScreenshotStore } from '../baseline/ScreenshotStore';
import {
  type Baseline,
  baselineSchema,
  type TextBaseline,
  textBaselineSchema,
} from '../model/baseline';
import { type RunOptions, storeAccess } from '../options';
import type { Log } from '../ports';
import { readSeries } from './agentInputs';
import { S3ObjectStore } from './S3ObjectStore';

export interface Baselines {
  prices: BaselineStore<Baseline>;
  text: BaselineStore<TextBaseline>;
  screenshots: ScreenshotStore;
}

/** The baselines of this run's schedule, or else of its workload. */
export async function openBaselines(
  options: RunOptions,
  log: Log,
): Promise<Baselines> {
  const store = new S3ObjectStore({ ...storeAccess(options), log });
  const series = (await readSeries(options.AGENT_DIR)) ?? options.WORKLOAD_UID;
  const base = `${options.PREFIX}/${options.NAMESPACE}/baselines/${series}`;
  // Not subfolders, because earlier versions would take their objects for prices.
  return {
    prices: new BaselineStore(store, `${base}/`, baselineSchema),
    text: new BaselineStore(store, `${base}.text/`, textBaselineSchema),
    screenshots: new ScreenshotStore(store, `${base}.screenshots/`),
  };
}
