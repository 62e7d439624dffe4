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
import { useSettled } from '../shared/hooks/useSettled';
import { useText } from '../shared/hooks/useText';
import type { FormPlace } from './fieldProps';
import type { FormPart } from './listChanges';

/** What a template would change. */
export interface Existing {
  form: TemplateForm;
  /** The pages of the template's form. */
  pages: FormPart[];
  /** What a change can disturb. */
  uses: Partial<Pick<EnvironmentContent, 'waiting' | 'schedules'>>;
  /** Whether an older version of the template made it. */
  isOlder?: boolean;
  /** Installed services that have data. */
  dataServices?: string[];
}

interface Found {
  existing?: Existing;
  hasEarlierRuns?: boolean;
  /** Why the portal can't read or change what exists. Others can still apply a pull request. */
  refusal?: string;
}

/** The environment or pipeline for which a form asks. `existing` is undefined if there is none. */
export function useExisting(
  place: FormPlace,
  isPipeline: boolean,
): ServerQuery<Found> {
  const t = useText();
  const scaffolder = useApi(scaffolderApiRef);
  const read = isPipeline ? readPipeline : readEnvironment;
  const key = toTargetKey(place, isPipeline);
  const isSettled = useSettled(key) === key;
  return useServerQuery(
    ['existing', key],
    async (api, options) => {
      const found = await read(api, place, options).catch(
        (cause): Read | undefined => {
          if (cause instanceof ApiError && cause.status === 404)
            return undefined;
          if (cause instanceof ApiError && cause.status === 403)
            return { refusal: cause.message, uses: {} };
          throw cause;
        },
      );
      if (!found) {
        const { cluster, namespace } = place;
        const query = { cluster, namespace, archived: true, limit: 1 };
        const earlier = isPipeline
          ? []
          : (await api.listWorkloads(query, options)).items;
        return { hasEarlierRuns: earlier.length > 0 };
      }
      const { form, refusal, ...rest } = found;
      if (!form) return { refusal: refusal || t('fields.changes.refused') };
      const { steps } = await scaffolder.getTemplateParameterSchema(
        form.template,
      );
      const pages = steps.map(step => step.schema as FormPart);
      return { existing: { form, pages, ...rest } };
    },
    { enabled: isSettled && key !== undefined },
  );
}

/** Identifies the environment or pipeline of a form. Undefined until the form names one. */
export function toTargetKey(
  { cluster, namespace, pipeline }: FormPlace,
  isPipeline: boolean,
): string | undefined {
  const parts = [cluster, namespace, ...(isPipeline ? [pipeline] : [])];
  return parts.every(Boolean) ? parts.join('/') : undefined;
}

/** Whether the environment or pipeline is known not to exist. */
export function isAbsent(
  api: AgentWorkloadsApi,
  place: FormPlace,
  isPipeline: boolean,
): Promise<boolean> {
  const read = isPipeline ? readPipeline : readEnvironment;
  return read(api, place, {}).then(
    () => false,
    cause => cause instanceof ApiError && cause.status === 404,
  );
}

type Read = Pick<Found, 'refusal'> &
  Partial<Pick<Existing, 'form'>> &
  Pick<Existing, 'uses' | 'isOlder' | 'dataServices'>;

async function readEnvironment(
  api: AgentWorkloadsApi,
  { cluster = '', namespace = '' }: FormPlace,
  options: RequestOptions,
): Promise<Read> {
  const path = { cluster, namespace };
  const { form, content, version, checks, dataServices } =
    await api.getEnvironment(path, options);
  const refusal = checks.find(({ unchecked }) => unchecked)?.reason;
  const isOlder = version === 'older';
  return { form, uses: content ?? {}, isOlder, refusal, dataServices };
}

async function readPipeline(
  api: AgentWorkloadsApi,
  { cluster = '', namespace = '', pipeline: name = '' }: FormPlace,
  options: RequestOptions,
): Promise<Read> {
  const where = { cluster, namespace };
  const form = await api.getPipelineForm({ ...where, name }, options);
  const { items } = await api.listSchedules({ ...where, limit: 100 }, options);
  const schedules = items
    .filter(({ pipeline, timing }) => pipeline.name === name && !timing.suspend)
    .map(schedule => schedule.name);
  return { form, uses: { schedules } };
}
