import type {
  AuthService,
  BackstageCredentials,
} from '@backstage/backend-plugin-api';
import {
  actionsRegistryServiceRef,
  actionsServiceRef,
  type ActionsService,
} from '@backstage/backend-plugin-api/alpha';
import { ResponseError, ServiceUnavailableError } from '@backstage/errors';
import type { JsonObject, JsonValue } from '@backstage/types';
import { PLUGIN_SOURCES_KEY } from '../config/configValues';
import type { ActionDescriptor } from '../domain/actions/actionDescriptors';
import { describeFetchError } from '../domain/text';
import type { ScaffolderTemplates } from './ScaffolderTemplates';

/** Both services are alpha, so no other file of the backend asks for them. */
export const ACTION_SERVICES = {
  actions: actionsServiceRef,
  actionsRegistry: actionsRegistryServiceRef,
};

/** How a call of an action ended. */
export type InvocationResult =
  | { kind: 'done'; output: JsonValue }
  /** It did not run, and may with the rights of somebody else. */
  | { kind: 'refused'; message: string }
  | { kind: 'failed'; message: string }
  /** No answer says whether it ran. */
  | { kind: 'unknown'; message: string };

interface Options {
  actions: ActionsService;
  auth: AuthService;
  /** The plugins whose actions Backstage lists. */
  pluginSources: readonly string[];
  templates: Pick<ScaffolderTemplates, keyof ScaffolderTemplates>;
}

/** The scaffolder's action passes the answer of its own API on as a text. */
const INNER_STATUS = /^Backend request failed, (\d{3}) /;
const MAX_SUGGESTED_ACTIONS = 12;

/** The actions that plugins of this Backstage have registered. */
export class BackstageActions {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  get templates(): Options['templates'] {
    return this.#options.templates;
  }

  get pluginSources(): readonly string[] {
    return this.#options.pluginSources;
  }

  /**
   * Reads the registry once, and returns a function that describes an action or says why it can't run. That function throws
   * if the action's plugin lists nothing: Backstage reports a plugin that is down in the same way.
   */
  async loadDescriptors(): Promise<
    (id: string) => ActionDescriptor | { problem: string }
  > {
    const { actions, auth, pluginSources } = this.#options;
    const credentials = await auth.getOwnServiceCredentials();
    const { actions: all } = await actions.list({ credentials });
    return id => {
      const [plugin = '', name] = id.split(':');
      if (!name) {
        // MCP clients know an action as `plugin.name`, `plugin_name` or `name`.
        const meant = all.find(
          one =>
            ['.', '_'].some(sign => one.id.replace(':', sign) === id) ||
            one.id.endsWith(`:${id}`),
        );
        return {
          problem: meant
            ? `${id} is the name of an MCP tool. In "use", write ${meant.id}`
            : `"use" must name a plugin and its action with a colon between them, e.g. scaffolder:execute-template`,
        };
      }
      if (!pluginSources.includes(plugin))
        return {
          problem: `the portal has no action ${id}, because ${PLUGIN_SOURCES_KEY} of its config does not list ${plugin}`,
        };
      const own = all.filter(one => one.id.startsWith(`${plugin}:`));
      if (own.length === 0)
        throw new ServiceUnavailableError(
          `The plugin ${plugin} lists no actions. Check that it runs, and that backend.actions.filter does not hide them`,
        );
      const found = own.find(one => one.id === id);
      if (!found) {
        const others = own.slice(0, MAX_SUGGESTED_ACTIONS).map(one => one.id);
        const problem = `there is no action ${id}. There are: ${others.join(
          ', ',
        )}`;
        return { problem };
      }
      if (found.schema.secrets)
        return { problem: `${id} needs secrets, and the portal stores none` };
      const { title, attributes, schema } = found;
      const { readOnly, destructive, idempotent } = attributes;
      const input = { ...schema.input };
      return { title, readOnly, destructive, idempotent, input };
    };
  }

  /** False if a permission hides the action from the caller. */
  async isVisibleTo(
    id: string,
    credentials: BackstageCredentials,
  ): Promise<boolean> {
    const { actions } = await this.#options.actions.list({ credentials });
    return actions.some(one => one.id === id);
  }

  /** Never rejects. */
  async invoke(
    id: string,
    input: Record<string, unknown>,
    credentials: BackstageCredentials,
  ): Promise<InvocationResult> {
    try {
      const call = { id, input: input as JsonObject, credentials };
      const { output } = await this.#options.actions.invoke(call);
      return { kind: 'done', output };
    } catch (error) {
      return error instanceof Error && error.name === 'ResponseError'
        ? toInvocationResult(error as ResponseError, id)
        : { kind: 'unknown', message: describeFetchError(error) };
    }
  }
}

function toInvocationResult(
  { statusCode, cause }: ResponseError,
  id: string,
): InvocationResult {
  const { message } = cause;
  const status = Number(INNER_STATUS.exec(message)?.[1] ?? statusCode);
  if (status === 401 || status === 403) return { kind: 'refused', message };
  // An action can break in the middle of its work, and a proxy can give up while it goes on.
  const hasRun = message.startsWith(`Invalid output from action "${id}"`);
  return { kind: status >= 500 || hasRun ? 'unknown' : 'failed', message };
}
