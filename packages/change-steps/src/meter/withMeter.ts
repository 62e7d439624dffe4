import {
  endsWithApiVersion,
  type Limit,
  Meter,
  type MeterOptions,
} from '@agent-workloads/model-meter';
import { agentPath, type Environment } from '../environment';
import { StepError } from '../StepError';
import { serveModel } from './serveModel';

/** Counts the model calls of `work`. It gets the variables for its command, and a signal that fires at the limit. */
export async function withMeter<T>(
  environment: Environment,
  options: Omit<MeterOptions, 'file'>,
  work: (variables: Environment, atLimit: AbortSignal) => Promise<T>,
): Promise<{ result: T; limit?: Limit }> {
  const url = URL.parse(environment.OPENAI_BASE_URL ?? '');
  if (!url?.protocol.startsWith('http')) {
    throw new StepError(
      "Set OPENAI_BASE_URL in the step's template to the model's URL, such as http://litellm:4000/v1.",
    );
  }
  // Change a component, and older generated pipelines, append /v1 to whichever address their environment has.
  const base = url.pathname.replace(/\/+v1$/, '');
  if (endsWithApiVersion(base)) url.pathname = base;
  // A Secret that was made from a file ends with a newline.
  const key = environment.OPENAI_API_KEY?.trim() ?? '';
  const file = agentPath(environment, 'out/usage.json');
  const meter = new Meter({ ...options, file, url: url.href });
  const limit = new AbortController();
  limit.signal.onabort = () => console.error(meter.limitMessage);
  const onLimit = () => limit.abort();
  const { origin, token, close } = await serveModel({
    url,
    key,
    meter,
    onLimit,
  });
  // A shorter key is a placeholder, and could be any variable's value.
  const copies = Object.keys(environment).filter(
    name => key.length >= 8 && environment[name]?.trim() === key,
  );
  const direct = environment.no_proxy ?? environment.NO_PROXY;
  const noProxy =
    direct === '*' ? direct : [direct, '127.0.0.1'].filter(Boolean).join(',');
  const variables = {
    ...Object.fromEntries(copies.map(name => [name, token])),
    OPENAI_BASE_URL: `${origin}/v1`,
    OPENAI_API_BASE: `${origin}/v1`,
    OPENAI_API_KEY: token,
    ANTHROPIC_BASE_URL: origin,
    ANTHROPIC_API_KEY: token,
    NO_PROXY: noProxy,
    no_proxy: noProxy,
  };
  try {
    return { result: await work(variables, limit.signal), limit: meter.limit };
  } finally {
    close();
    await meter.close();
  }
}
