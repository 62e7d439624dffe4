import { useNavigate } from 'react-router-dom';
import type {
  LaunchPreview,
  LaunchRequest,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type TimingForm, timingOf } from '../schedules/timingForm';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { useLinks } from '../shared/hooks/useLinks';
import {
  type ServerMutation,
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** Checks a launch, and launches it, or creates or changes its schedule. Then it opens the page of that. */
export function useLaunch(options: {
  request: LaunchRequest;
  /** Undefined if the workload is launched once. */
  repeat?: TimingForm;
  /** The schedule that launches this from now on. */
  schedule?: ScheduleView;
  idempotencyKey: string;
  onLaunched(): void;
}): { preview: ServerQuery<LaunchPreview>; launch: ServerMutation<void> } {
  const { request, repeat, schedule, idempotencyKey, onLaunched } = options;
  const links = useLinks();
  const navigate = useNavigate();
  // Each run of a schedule gets its own name.
  const previewed = repeat ? { ...request, name: undefined } : request;
  const preview = useServerQuery(
    ['preview', previewed, idempotencyKey],
    (api, { signal }) =>
      api.previewLaunch(previewed, { signal, idempotencyKey }),
  );
  const launch = useServerMutation(async api => {
    const once = { idempotencyKey };
    const create = async () => {
      if (schedule) {
        const { generation, timing } = schedule;
        const change = { generation, timing, launch: request };
        return links.schedule(await api.changeSchedule(schedule, change));
      }
      if (!repeat) return links.workload(await api.launch(request, once));
      const timing = timingOf(repeat);
      return links.schedule(
        await api.createSchedule({ launch: request, timing }, once),
      );
    };
    const page = await create();
    onLaunched();
    navigate(page);
  });
  return { preview, launch };
}
