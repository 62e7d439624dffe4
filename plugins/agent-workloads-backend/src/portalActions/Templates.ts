import type {
  AuthService,
  BackstageCredentials,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AuthorizeResult,
  type PermissionCondition,
  type PermissionCriteria,
} from '@backstage/plugin-permission-common';
import {
  taskCreatePermission,
  templateStepReadPermission,
} from '@backstage/plugin-scaffolder-common/alpha';
import type { ScaffolderService } from '@backstage/plugin-scaffolder-node';
import { templateRefOf } from '../domain/portalActions/templateRef';
import type { Use } from '../domain/portalActions/uses';
import { isRecord } from '../domain/run/nodeShape';

interface Options {
  auth: AuthService;
  catalog: Pick<CatalogService, 'getEntityByRef'>;
  permissions: PermissionsService;
  scaffolder: Pick<ScaffolderService, 'getTask' | 'getLogs'>;
}

/** How the task of a template ended. */
export interface TaskEnd {
  state: 'done' | 'failed' | 'perhapsDone';
  message?: string;
}

/** Fields of a form that put something into the secrets of a task. */
const SECRET_FIELD = /"ui:field":"Secret"|"requestUserCredentials":/;

/** The software templates of this Backstage, and their tasks. */
export class Templates {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** People ask for what they may not do themselves, so this reads with the portal's account. Rejects if the catalog does not answer. */
  async describe(
    given: unknown,
  ): Promise<Pick<Use, 'title' | 'template' | 'form'> | { problem: string }> {
    const template = templateRefOf(given);
    if (!template)
      return {
        problem:
          'parameters.templateRef must name a template, e.g. template:default/database',
      };
    const { auth, catalog } = this.#options;
    const credentials = await auth.getOwnServiceCredentials();
    const entity = await catalog.getEntityByRef(template, { credentials });
    if (!entity) return { problem: `the catalog has no ${template}` };
    const { metadata, spec = {} } = entity;
    const pages: unknown[] = [spec.parameters ?? {}].flat();
    const form = pages.filter(isRecord);
    const decorators = spec.formDecorators ?? spec.EXPERIMENTAL_formDecorators;
    if (
      spec.secrets ||
      [decorators ?? []].flat().length > 0 ||
      SECRET_FIELD.test(JSON.stringify(form))
    )
      return {
        problem: `${template} needs secrets, or values that only its own form can get. The portal stores no secret, so a person must start it in Create`,
      };
    return { title: metadata.title ?? metadata.name, template, form };
  }

  /** The scaffolder leaves out steps that a person may not see, and says nothing. That would not be what people approved. */
  async mayRun(
    template: string,
    credentials: BackstageCredentials,
  ): Promise<boolean> {
    const { catalog, permissions } = this.#options;
    const [entity, [create], [steps]] = await Promise.all([
      catalog.getEntityByRef(template, { credentials }),
      permissions.authorize([{ permission: taskCreatePermission }], {
        credentials,
      }),
      permissions.authorizeConditional(
        [{ permission: templateStepReadPermission }],
        { credentials },
      ),
    ]);
    if (!entity || create?.result !== AuthorizeResult.ALLOW) return false;
    if (steps?.result !== AuthorizeResult.CONDITIONAL)
      return steps?.result === AuthorizeResult.ALLOW;
    return [entity.spec?.steps ?? []]
      .flat()
      .every(step => holds(steps.conditions, tagsOf(step)) === true);
  }

  /** Undefined while the task runs. Rejects if the scaffolder does not answer. */
  async endOf(taskId: string): Promise<TaskEnd | undefined> {
    const { auth, scaffolder } = this.#options;
    const options = { credentials: await auth.getOwnServiceCredentials() };
    const task = await scaffolder.getTask({ taskId }, options).catch(error => {
      // Backstage also answers 404 for a plugin that has not started yet.
      if (error?.cause?.name === 'NotFoundError') return undefined;
      throw error;
    });
    if (!task)
      return {
        state: 'perhapsDone',
        message: 'The scaffolder does not know the task any more',
      };
    if (task.status === 'open' || task.status === 'processing')
      return undefined;
    if (task.status === 'completed') return { state: 'done' };
    const events = await scaffolder.getLogs({ taskId }, options);
    const last = events.findLast(({ type }) => type === 'completion');
    const { error, message }: Record<string, unknown> = { ...last?.body };
    const reason = isRecord(error) ? error.message : message;
    return {
      state: 'failed',
      message: String(reason ?? `The task is ${task.status}`),
    };
  }
}

function tagsOf(step: unknown): unknown[] {
  const marks = isRecord(step) ? step['backstage:permissions'] : undefined;
  return isRecord(marks) && Array.isArray(marks.tags) ? marks.tags : [];
}

/** The scaffolder has one rule for steps. Undefined if a company's own rule could change the answer. */
function holds(
  criteria: PermissionCriteria<PermissionCondition>,
  tags: unknown[],
): boolean | undefined {
  if ('not' in criteria) {
    const inner = holds(criteria.not, tags);
    return inner === undefined ? undefined : !inner;
  }
  if ('rule' in criteria)
    return criteria.rule === 'HAS_TAG'
      ? tags.includes(criteria.params?.tag)
      : undefined;
  const isAny = 'anyOf' in criteria;
  const all = (isAny ? criteria.anyOf : criteria.allOf).map(one =>
    holds(one, tags),
  );
  if (all.includes(isAny)) return isAny;
  return all.includes(undefined) ? undefined : !isAny;
}
