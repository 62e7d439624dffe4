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

/** Both services are alpha, so no other backend file depends on them. */
export const ACTION_SERVICES = {
  actions: actionsServiceRef,
  actionsRegistry: actionsRegistryServiceRef,
};

/** The result of invoking an action. */
export type InvocationResult =
  | { kind: 'done'; output: JsonValue }
  /** The action did not run, but may with another user's permissions. */
  | { kind: 'refused'; message: string }
  | { kind: 'failed'; message: string }
  /** It is unknown whether the action ran. */
  | { kind: 'unknown'; message: string };

interface Options {
  actions: ActionsService;
  auth: AuthService;
  /** The plugins whose actions Backstage lists. */
  pluginSources: readonly string[];
  templates: Pick<ScaffolderTemplates, keyof ScaffolderTemplates>;
}

/** The scaffolder's action reports the status of its own API call in the error message. */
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

  /**
   * Reads the registry once, and returns a function that describes an action or explains why it can't run. That
   * function throws if the action's plugin lists no actions, because that is also how Backstage reports an unavailable
   * plugin.
   */
  async loadDescriptors(): Promise<
    (id: string) => ActionDescriptor | { problem: string }
  > {
    const { actions, auth, pluginSources } = this.#options;
    const credentials = await auth.getOwnServiceCredentials();
    const { actions: registered } = await actions.list({ credentials });
    return id => {
      const [plugin = '', name] = id.split(':');
      if (!name) {
        // MCP clients know an action as `plugin.name`, `plugin_name` or `name`.
        const suggestion = registered.find(
          action =>
            ['.', '_'].some(
              separator => action.id.replace(':', separator) === id,
            ) || action.id.endsWith(`:${id}`),
        );
        return {
          problem: suggestion
            ? `${id} is the name of an MCP tool. In "use", write ${suggestion.id}`
            : `"use" must name a plugin and its action with a colon between them, e.g. scaffolder:execute-template`,
        };
      }
      if (!pluginSources.includes(plugin))
        return {
          problem: `there is no action ${id}, because ${PLUGIN_SOURCES_KEY} in app-config does not list ${plugin}`,
        };
      const pluginActions = registered.filter(action =>
        action.id.startsWith(`${plugin}:`),
      );
      if (pluginActions.length === 0)
        throw new ServiceUnavailableError(
          `The plugin ${plugin} lists no actions. Check that it runs, and that backend.actions.filter does not hide them`,
        );
      const found = pluginActions.find(action => action.id === id);
      if (!found) {
        const others = pluginActions
          .slice(0, MAX_SUGGESTED_ACTIONS)
          .map(action => action.id);
        const problem = `there is no action ${id}. There are: ${others.join(
          ', ',
        )}`;
        return { problem };
      }
      if (found.schema.secrets)
        return { problem: `${id} needs secrets, which are never stored` };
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
    return actions.some(action => action.id === id);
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
  // An action can fail halfway through, and a proxy can time out while the action continues.
  const hasRun = message.startsWith(`Invalid output from action "${id}"`);
  return { kind: status >= 500 || hasRun ? 'unknown' : 'failed', message };
}
