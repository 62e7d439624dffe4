import { signIn } from '../../../Person';
import { until } from './until';

const TASK_TIMEOUT_MS = 420_000;

/** A scaffolder task that has ended. */
export interface EndedTask {
  status: 'completed' | 'failed' | 'cancelled';
  /** Log lines without colours. */
  log: string[];
  /** The template's `output`. */
  output: Record<string, unknown>;
}

interface TaskEvent {
  type: string;
  body: { message?: string; output?: Record<string, unknown> };
}

const ENDED: readonly string[] = ['completed', 'failed', 'cancelled'];
// eslint-disable-next-line no-control-regex -- that is what colours are made of
const COLOUR = /\u001b\[[0-9;]*m/g;

/** Returns an entity as this person sees it, or undefined. */
export async function getCatalogEntity(
  url: string,
  user: string,
  path: string,
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- entities of every kind, which assertions look into
): Promise<any> {
  const response = await fetch(`${url}/api/catalog/entities/by-name/${path}`, {
    headers: { authorization: `Bearer ${await signIn(url, user)}` },
    signal: AbortSignal.timeout(60_000),
  });
  const text = await response.text();
  if (response.status === 404) return undefined;
  if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`);
  return JSON.parse(text);
}

/** A running scaffolder task. */
export interface RunningTask {
  /** The log lines so far, without colours. */
  log(): Promise<string[]>;
  cancel(): Promise<void>;
  ended(): Promise<EndedTask>;
}

/** Starts a software template as this person. */
export async function startTemplate(
  url: string,
  user: string,
  template: string,
  values: object,
): Promise<RunningTask> {
  const token = await signIn(url, user);
  const ask = async (path: string, body?: object) => {
    const response = await fetch(`${url}/api/scaffolder${path}`, {
      method: body ? 'POST' : 'GET',
      headers: {
        authorization: `Bearer ${token}`,
        ...(body && { 'content-type': 'application/json' }),
      },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(60_000),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`);
    return JSON.parse(text);
  };
  // The catalog reads its templates shortly after the portal starts.
  await until(`the portal has the template ${template}`, () =>
    getCatalogEntity(url, user, `template/default/${template}`),
  );
  const { id } = await ask('/v2/tasks', {
    templateRef: `template:default/${template}`,
    values,
  });
  const events = (): Promise<TaskEvent[]> => ask(`/v2/tasks/${id}/events`);
  const statusOf = async (): Promise<EndedTask['status']> =>
    (await ask(`/v2/tasks/${id}`)).status;
  const linesOf = (some: TaskEvent[]) =>
    some.flatMap(({ body }) => body.message?.replace(COLOUR, '') ?? []);
  return {
    log: async () => linesOf(await events()),
    cancel: () => ask(`/v2/tasks/${id}/cancel`, {}),
    async ended() {
      await until(
        `task ${id} of template ${template} has ended`,
        async () => ENDED.includes(await statusOf()),
        TASK_TIMEOUT_MS,
      );
      const all = await events();
      const last = all.find(({ type }) => type === 'completion');
      return {
        status: await statusOf(),
        log: linesOf(all),
        output: last?.body.output ?? {},
      };
    },
  };
}

/** Runs a software template as this person, and waits until it ends. */
export async function runTemplate(
  ...args: Parameters<typeof startTemplate>
): Promise<EndedTask> {
  return (await startTemplate(...args)).ended();
}
