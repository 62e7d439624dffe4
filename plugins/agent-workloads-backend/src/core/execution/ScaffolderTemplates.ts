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
import { systemClock, type Clock } from '../runtime/Clock';
import {
  hasApprovalStep,
  inspectTemplate,
} from '../domain/actions/inspectTemplate';
import { normalizeTemplateRef } from '../domain/actions/templateRef';
import type { ActionDescriptor } from '../domain/actions/actionDescriptors';
import { isRecord } from '../domain/isRecord';
import { dropIgnoredConditions } from './dropIgnoredConditions';

interface Options {
  auth: AuthService;
  catalog: Pick<CatalogService, 'getEntityByRef'>;
  permissions: PermissionsService;
  scaffolder: Pick<ScaffolderService, 'getTask' | 'getLogs'>;
  clock?: Clock;
}

/** How the task of a template ended. */
export interface TaskResult {
  state: 'done' | 'failed' | 'perhapsDone';
  message?: string;
}

type TemplateDescription = Pick<
  ActionDescriptor,
  'title' | 'template' | 'form' | 'readsUser'
> & { warning?: string };

interface TemplateProblem {
  problem: string;
  /** True if the template exists, but nobody can run it behind a gate. */
  isUnsupported?: boolean;
}

/** A worker sends a heartbeat every second, and `scaffolder.taskRecovery` by default takes over after 30 without one. */
const HEARTBEAT_TIMEOUT_MS = 3 * 60_000;
const MAX_WATCHED_TASKS = 10_000;
/** How the scaffolder closes the task of a lost worker, by default after 24 hours. */
const CLOSED_AS_STALE =
  /^(This task was marked as stale|The task was cancelled because the task worker lost connection)/;
const WORKER_LOST: TaskResult = {
  state: 'perhapsDone',
  message:
    'The scaffolder stopped working on the task, probably after a crash. Check its log to see which steps ran',
};

/** The software templates of this Backstage, and their tasks. */
export class ScaffolderTemplates {
  readonly #options: Options;
  /** By task id, its last heartbeat and when this replica first saw it. */
  readonly #heartbeats = new Map<string, { at?: string; seenAt: number }>();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Reads with the plugin's service credentials, because people request what they may not run themselves. Rejects if
   * the catalog is unavailable.
   */
  async describe(
    templateRef: unknown,
  ): Promise<TemplateDescription | TemplateProblem> {
    const template = normalizeTemplateRef(templateRef);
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
    const form = dropIgnoredConditions(pages.filter(isRecord));
    const { problem, warning, readsUser } = inspectTemplate(spec);
    if (problem)
      return { problem: `${template} ${problem}`, isUnsupported: true };
    return {
      title: metadata.title ?? metadata.name,
      template,
      form,
      ...(readsUser && { readsUser }),
      ...(warning && { warning: `${template} ${warning}` }),
    };
  }

  /** The scaffolder silently skips steps that a user may not read, so it would not run what was approved. */
  async mayRun(
    template: string,
    credentials: BackstageCredentials,
  ): Promise<boolean> {
    const { auth, catalog, permissions } = this.#options;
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
    // The template can have changed since the gate opened.
    const { problem, readsUser } = inspectTemplate(entity.spec ?? {});
    if (problem || (readsUser && !auth.isPrincipal(credentials, 'user')))
      return false;
    if (steps?.result !== AuthorizeResult.CONDITIONAL)
      return steps?.result === AuthorizeResult.ALLOW;
    return [entity.spec?.steps ?? []]
      .flat()
      .every(
        step =>
          evaluateCriteria(steps.conditions, getPermissionTags(step)) === true,
      );
  }

  /** Returns undefined while the task runs. Rejects if the scaffolder is unavailable. */
  async getTaskResult(taskId: string): Promise<TaskResult | undefined> {
    const { auth, scaffolder, clock = systemClock } = this.#options;
    const options = { credentials: await auth.getOwnServiceCredentials() };
    const before = this.#heartbeats.get(taskId);
    this.#heartbeats.delete(taskId);
    const task = await scaffolder.getTask({ taskId }, options).catch(error => {
      // Backstage also answers 404 for a plugin that has not started yet.
      if (error?.cause?.name === 'NotFoundError') return undefined;
      throw error;
    });
    if (!task)
      return {
        state: 'perhapsDone',
        message: 'The scaffolder no longer has the task',
      };
    // An open task is queued, and has no worker yet.
    if (task.status === 'open') return undefined;
    if (task.status === 'processing') {
      // The timeout counts only while the scaffolder is available, so that it can recover its tasks after a long outage.
      const now = clock.now().getTime();
      const at = task.lastHeartbeatAt;
      const seenAt = before && before.at === at ? before.seenAt : now;
      if (this.#heartbeats.size >= MAX_WATCHED_TASKS) this.#heartbeats.clear();
      this.#heartbeats.set(taskId, { at, seenAt });
      return at && now - seenAt >= HEARTBEAT_TIMEOUT_MS
        ? WORKER_LOST
        : undefined;
    }
    if (task.status === 'completed') return { state: 'done' };
    const events = await scaffolder.getLogs({ taskId }, options);
    const last = events.findLast(({ type }) => type === 'completion');
    const { error, message }: Record<string, unknown> = { ...last?.body };
    const reason = isRecord(error) ? error.message : message;
    if (!error && CLOSED_AS_STALE.test(String(message))) return WORKER_LOST;
    return {
      // Retry continues a task that waits at its own approval step. Release 15110028 started such tasks.
      state: hasApprovalStep(task.spec) ? 'perhapsDone' : 'failed',
      message: String(reason ?? `The task is ${task.status}`),
    };
  }
}

function getPermissionTags(step: unknown): unknown[] {
  const permissions = isRecord(step)
    ? step['backstage:permissions']
    : undefined;
  return isRecord(permissions) && Array.isArray(permissions.tags)
    ? permissions.tags
    : [];
}

/** The scaffolder has one permission rule for steps. Returns undefined if a custom rule could change the result. */
function evaluateCriteria(
  criteria: PermissionCriteria<PermissionCondition>,
  tags: unknown[],
): boolean | undefined {
  if ('not' in criteria) {
    const inner = evaluateCriteria(criteria.not, tags);
    return inner === undefined ? undefined : !inner;
  }
  if ('rule' in criteria)
    return criteria.rule === 'HAS_TAG'
      ? tags.includes(criteria.params?.tag)
      : undefined;
  const isAny = 'anyOf' in criteria;
  const results = (isAny ? criteria.anyOf : criteria.allOf).map(part =>
    evaluateCriteria(part, tags),
  );
  if (results.includes(isAny)) return isAny;
  return results.includes(undefined) ? undefined : !isAny;
}
