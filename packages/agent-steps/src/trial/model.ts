import { fetch, ProxyAgent } from 'undici';
import { addressOf } from '../adapters/OpenAiLlm';
import {
  companyProxy,
  modelReadingOptions,
  readOptions,
  type Environment,
} from '../options';
import { StepError } from '../StepError';
import { expectSoon, toAddress } from './connections';

const TIMEOUT_MS = 10_000;

const modelOptions = modelReadingOptions.pick({
  LITELLM_URL: true,
  LITELLM_API_KEY: true,
  HTTPS_PROXY: true,
  NO_PROXY: true,
});

/** Lists the models, which costs nothing. Some endpoints have no such list, and some keys may only call models. */
export async function checkModel(environment: Environment): Promise<void> {
  const options = readOptions(modelOptions, environment);
  const { host } = toAddress(options.LITELLM_URL);
  const configured = companyProxy(options);
  const proxy = configured?.leadsTo(host) ? configured : undefined;
  const url = `${addressOf(options.LITELLM_URL).baseURL}/models${
    new URL(options.LITELLM_URL).search
  }`;
  const fix = proxy
    ? 'Check litellmUrl and proxyUrl, and that serviceCidrs covers the proxy'
    : 'Check litellmUrl, and that serviceNamespaces or litellmCidrs covers it';
  let status = 0;
  await expectSoon(
    async () => {
      const response = await fetch(url, {
        headers: { Authorization: `Bearer ${options.LITELLM_API_KEY}` },
        dispatcher: proxy && new ProxyAgent(proxy.url),
        redirect: 'manual',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      await response.body?.cancel();
      status = response.status;
      if (status >= 500) throw new Error(`HTTP ${status}`);
    },
    cause => `Steps can't reach the model at ${host} (${cause}). ${fix}.`,
  );
  // Without a database, LiteLLM answers 400 to an unknown key.
  if (status === 400 || status === 401)
    throw new StepError(
      `The model at ${host} refused the request with HTTP ${status}. Check api_key in the Secret agent-workloads-litellm.`,
    );
}
