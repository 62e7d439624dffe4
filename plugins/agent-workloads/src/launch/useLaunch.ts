import { useState } from 'react';
import { useNavigate } from 'react-router-dom';
import type {
  AgentWorkloadsApi,
  LaunchPreview,
  LaunchRequest,
  PipelineView,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type TimingForm, toScheduleTiming } from '../schedules/timingForm';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import {
  type ServerMutation,
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { toPipelineQuery } from '../shared/hooks/usePipelines';
import { useText } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';
import { formatOverruled } from './formatOverruled';
import { previewWithHiddenValues } from './previewWithHiddenValues';

/** With several targets, `request` is that of the first one, and the launch creates a batch. */
type Launch = { request: LaunchRequest; targets: string[]; tryFirst: boolean };

const getPipelineKey = (request: LaunchRequest): string =>
  toPipelineKey({ ...request, kind: 'WorkflowTemplate', ...request.pipeline });

/** What the form shows of a pipeline, and leaves to the backend. */
const getDefaults = (pipeline?: PipelineView): unknown[] => [
  pipeline?.parameters,
  pipeline?.terms,
  pipeline?.gateSeconds,
  pipeline?.runSeconds,
];

/**
 * Dry-runs a valid form whenever typing pauses. `launch` runs it once more, and holds the launch if that finds a problem,
 * or a warning that was not on the page yet. It also holds it if the pipeline's defaults have changed. Otherwise it
 * launches the workload, or saves its schedule, and opens that.
 */
export function useLaunch(options: {
  /** Undefined while the form is invalid. */
  request?: LaunchRequest;
  /** As the form shows it. */
  pipeline?: PipelineView;
  /** Undefined if the workload is launched once. */
  repeat?: TimingForm;
  /** The schedule whose workload is edited. */
  schedule?: ScheduleView;
  /** The batch that the form started from. */
  copiedFrom?: string;
  /** Changes with every input. */
  idempotencyKey: string;
  onHeld(): void;
  onPipelineChanged(pipeline: PipelineView): void;
  onLaunched(): void;
}): {
  dryRun?: LaunchPreview;
  launch: ServerMutation<'launched' | 'held' | 'changed', Launch>;
} {
  const { request, pipeline, repeat, schedule, idempotencyKey } = options;
  const t = useText();
  const links = useLinks();
  const navigate = useNavigate();
  // The last result stays while the next one loads, so that the page doesn't jump.
  const [last, setLast] = useState<{ key: string; result: LaunchPreview }>();
  const dryRun =
    request && last?.key === getPipelineKey(request) ? last.result : undefined;
  const runPreview = async (
    api: AgentWorkloadsApi,
    checked: LaunchRequest,
    signal?: AbortSignal,
  ) => {
    const preview = await previewWithHiddenValues(
      // Each run of a schedule gets its own name.
      repeat ? { ...checked, name: undefined } : checked,
      schedule,
      launch => api.previewLaunch(launch, { signal, idempotencyKey }),
    );
    const overruled = pipeline?.gates.length
      ? formatOverruled(t, checked, preview.terms)
      : [];
    const result = {
      ...preview,
      warnings: [...overruled, ...preview.warnings],
    };
    if (!signal?.aborted) setLast({ key: getPipelineKey(checked), result });
    return result;
  };
  const isSettled = useDebouncedValue(idempotencyKey) === idempotencyKey;
  // A failure needs no message here: the launch repeats the dry run, and reports it.
  useServerQuery(
    ['preview', request, getDefaults(pipeline), idempotencyKey],
    async (api, { signal }) => request && runPreview(api, request, signal),
    { enabled: request !== undefined && isSettled },
  );
  const create = async (api: AgentWorkloadsApi, input: Launch) => {
    const { request: launch, targets, tryFirst } = input;
    const requestOptions = { idempotencyKey };
    const { copiedFrom } = options;
    if (targets.length > 1 || (copiedFrom && targets.length > 0 && !repeat)) {
      const { [pipeline?.targetParameter ?? '']: _, ...parameters } =
        launch.parameters ?? {};
      const batch = {
        launch: { ...launch, parameters },
        targets,
        tryFirst,
        copiedFrom,
      };
      return links.batch((await api.createBatch(batch, requestOptions)).id);
    }
    if (schedule) {
      const { generation, timing } = schedule;
      const change = { generation, timing, launch };
      return links.schedule(await api.changeSchedule(schedule, change));
    }
    if (!repeat)
      return links.workload(await api.launch(launch, requestOptions));
    const timing = toScheduleTiming(repeat);
    return links.schedule(
      await api.createSchedule({ launch, timing }, requestOptions),
    );
  };
  const launch = useServerMutation(async (api, input: Launch) => {
    const seen = dryRun?.warnings ?? [];
    const [{ items }, { problems, warnings }] = await Promise.all([
      api.listPipelines({
        query: toPipelineQuery({
          ...input.request,
          name: input.request.pipeline.name,
        }),
      }),
      runPreview(api, input.request),
    ]);
    // If the pipeline is gone, the dry run says so.
    const latest = items.find(
      each => toPipelineKey(each) === getPipelineKey(input.request),
    );
    if (latest && !isEqual(getDefaults(latest), getDefaults(pipeline))) {
      options.onPipelineChanged(latest);
      options.onHeld();
      return 'changed' as const;
    }
    if (problems.length > 0 || warnings.some(text => !seen.includes(text))) {
      options.onHeld();
      return 'held' as const;
    }
    const page = await create(api, input);
    options.onLaunched();
    navigate(page);
    return 'launched' as const;
  });
  return { dryRun, launch };
}
