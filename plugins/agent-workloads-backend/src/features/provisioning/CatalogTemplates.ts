import {
  ANNOTATIONS,
  type OutdatedReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../../core/domain/isRecord';
import { getErrorMessage } from '../../core/domain/text';
import { systemClock } from '../../core/runtime/Clock';
import { raceWithTimeout } from '../../core/runtime/raceWithTimeout';
import type { ProvisioningServices } from './services';

const CATALOG_TIMEOUT_MS = 5_000;

interface CatalogTemplate {
  version?: string;
  actions: unknown[];
}

/** What the catalog has of the software templates that a request needs. */
export class CatalogTemplates {
  readonly #templates: ReadonlyMap<string, CatalogTemplate>;

  constructor(
    entities: Iterable<[string, CatalogTemplate]> = [],
    readonly isUnavailable = false,
  ) {
    this.#templates = new Map(entities);
  }

  /** Asks the catalog once. If it is unavailable, no template counts as found or as missing. */
  static async read(
    {
      auth,
      catalog,
      logger,
    }: Pick<ProvisioningServices, 'auth' | 'catalog' | 'logger'>,
    refs: readonly string[],
  ): Promise<CatalogTemplates> {
    const entityRefs = [...new Set(refs)];
    if (entityRefs.length === 0) return new CatalogTemplates();
    try {
      const credentials = await auth.getOwnServiceCredentials();
      const fields = ['kind', 'metadata', 'spec.steps'];
      const { items } = await raceWithTimeout(
        catalog.getEntitiesByRefs({ entityRefs, fields }, { credentials }),
        CATALOG_TIMEOUT_MS,
        systemClock,
      );
      return new CatalogTemplates(
        entityRefs.flatMap((ref, index) => {
          const entity = items[index];
          if (!entity) return [];
          const steps: unknown[] = [entity.spec?.steps].flat();
          const version =
            entity.metadata.annotations?.[ANNOTATIONS.templateVersion];
          const actions = steps.filter(isRecord).map(({ action }) => action);
          return [[ref, { version, actions }]];
        }),
      );
    } catch (error) {
      logger.warn(
        `Can't read the versions of software templates from the catalog: ${getErrorMessage(
          error,
        )}`,
      );
      return new CatalogTemplates([], true);
    }
  }

  /**
   * Undefined unless the template has a step with this action. Whoever writes an object can name any template there,
   * and must not get another kind of template run with the permissions of whoever updates it.
   */
  find(ref: string, action: string): { version?: string } | undefined {
    const template = this.#templates.get(ref);
    return template?.actions.includes(action) ? template : undefined;
  }
}

export const CATALOG_UNAVAILABLE =
  "The catalog doesn't answer, so Backstage can't compare with the software templates. Try again later";

/** Why nothing can be updated whose template is missing or can't be read. Empty for other reasons. */
export function describeMissingTemplate({
  type,
  name,
  unchecked,
}: OutdatedReason): string[] {
  if (unchecked) return [CATALOG_UNAVAILABLE];
  return type === 'template' && name
    ? [
        `Backstage can't find its template ${name} in the catalog. Register that template again, or another copy under its name`,
      ]
    : [];
}
