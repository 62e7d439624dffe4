import { useApi } from '@backstage/core-plugin-api';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import {
  type AgentWorkloadsApi,
  ApiError,
  type EnvironmentContent,
  type RequestOptions,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { useText } from '../shared/hooks/useText';
import type { LinkedValues } from './fieldProps';
import type { SchemaNode } from './listChanges';
import { isRefusal } from '../shared/format/errors';

/** What a template would change. */
export interface ExistingResource {
  form: TemplateForm;
  /** The pages of the template's form. */
  pages: SchemaNode[];
  /** The waiting runs and schedules that a change of an environment may affect. */
  uses: Partial<Pick<EnvironmentContent, 'waiting' | 'schedules'>>;
  /** Whether an older version of the template made it. */
  isOlder?: boolean;
  /** Installed services that have data. */
  dataServices?: string[];
  /** What applies the environment from outside Backstage. */
  managedBy?: string;
}

interface LookupResult {
  existing?: ExistingResource;
  hasEarlierRuns?: boolean;
  /** Why the portal can't read or change what exists. Others can still apply a pull request. */
  refusal?: string;
}

/**
 * Loads the environment or pipeline that a form refers to. `existing` is
 * undefined if there is none.
 */
export function useExistingResource(
  linked: LinkedValues,
  isPipeline: boolean,
): ServerQuery<LookupResult> {
  const t = useText();
  const scaffolder = useApi(scaffolderApiRef);
  const read = isPipeline ? readPipeline : readEnvironment;
  const key = toTargetKey(linked, isPipeline);
  const isSettled = useDebouncedValue(key) === key;
  return useServerQuery(
    ['existing', key],
    async (api, options) => {
      const found = await read(api, linked, options).catch(
        (cause): ReadResult | undefined => {
          if (cause instanceof ApiError && cause.status === 404)
            return undefined;
          if (isRefusal(cause)) return { refusal: cause.message, uses: {} };
          throw cause;
        },
      );
      if (!found) {
        const { cluster, namespace } = linked;
        const query = { cluster, namespace, archived: true, limit: 1 };
        const earlier = isPipeline
          ? []
          : (await api.listWorkloads(query, options)).items;
        return { hasEarlierRuns: earlier.length > 0 };
      }
      const { form, refusal, ...rest } = found;
      if (!form) return { refusal: refusal || t('fields.changes.refused') };
      const schema = await scaffolder
        .getTemplateParameterSchema(form.template)
        .catch(cause => {
          if (cause?.statusCode !== 404) throw cause;
          return undefined;
        });
      if (!schema)
        return {
          refusal: t('fields.changes.noTemplate', { template: form.template }),
        };
      const pages = schema.steps.map(step => step.schema as SchemaNode);
      const isOlder = form.outdated?.some(
        ({ type, unchecked }) => type === 'template' && !unchecked,
      );
      return { existing: { form, pages, isOlder, ...rest } };
    },
    { enabled: isSettled && key !== undefined },
  );
}

/** Identifies the environment or pipeline of a form. Undefined until the form names one. */
export function toTargetKey(
  { cluster, namespace, pipeline }: LinkedValues,
  isPipeline: boolean,
): string | undefined {
  const parts = [cluster, namespace, ...(isPipeline ? [pipeline] : [])];
  return parts.every(Boolean) ? parts.join('/') : undefined;
}

/** Whether the environment or pipeline exists. Undefined if that can't be told. */
export function exists(
  api: AgentWorkloadsApi,
  linked: LinkedValues,
  isPipeline: boolean,
): Promise<boolean | undefined> {
  const read = isPipeline ? readPipeline : readEnvironment;
  return read(api, linked, {}).then(
    () => true,
    cause =>
      cause instanceof ApiError && cause.status === 404 ? false : undefined,
  );
}

type ReadResult = Pick<LookupResult, 'refusal'> &
  Partial<Pick<ExistingResource, 'form'>> &
  Pick<ExistingResource, 'uses' | 'dataServices' | 'managedBy'>;

async function readEnvironment(
  api: AgentWorkloadsApi,
  { cluster = '', namespace = '' }: LinkedValues,
  options: RequestOptions,
): Promise<ReadResult> {
  const path = { cluster, namespace };
  const { form, content, checks, dataServices, managedBy, changeRefusal } =
    await api.getEnvironment(path, options);
  const refusal =
    changeRefusal ?? checks.find(({ unchecked }) => unchecked)?.reason;
  return {
    form,
    uses: content ?? {},
    refusal,
    dataServices,
    managedBy,
  };
}

async function readPipeline(
  api: AgentWorkloadsApi,
  { cluster = '', namespace = '', pipeline: name = '' }: LinkedValues,
  options: RequestOptions,
): Promise<ReadResult> {
  const ref = { cluster, namespace, name };
  return { form: await api.getPipelineForm(ref, options), uses: {} };
}
