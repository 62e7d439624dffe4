import { jobPrefix } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Meter } from '@agent-workloads/model-meter';
import {
  companyProxy,
  type ModelOptions,
  scopeOf,
  storeAccess,
} from '../options';
import type { Llm, Log } from '../ports';
import { CachedLlm } from './CachedLlm';
import { OpenAiLlm } from './OpenAiLlm';
import { S3ObjectStore } from './S3ObjectStore';

/** The environment's model, behind the job's cache. */
export function openModel(options: ModelOptions, meter: Meter, log: Log): Llm {
  const llm = new OpenAiLlm({
    url: options.LITELLM_URL,
    apiKey: options.LITELLM_API_KEY,
    model: options.MODEL,
    requestsPerMinute: options.MODEL_REQUESTS_PER_MINUTE,
    log,
    meter,
    proxy: companyProxy(options),
  });
  return new CachedLlm(llm, {
    store: new S3ObjectStore({ ...storeAccess(options), log }),
    prefix: `${jobPrefix(scopeOf(options))}model-cache/`,
    log,
  });
}
