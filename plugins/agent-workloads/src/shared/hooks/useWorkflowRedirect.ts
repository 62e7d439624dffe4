import { useLocation } from 'react-router-dom';
import type {
  WorkloadRef,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type ServerQuery, useServerQuery } from './useServerQuery';

const WORKFLOW_NAME = /^[a-z0-9][-.a-z0-9]{0,62}$/;

/**
 * For a URL with the name of an Argo Workflow in place of a run's name: the same URL for the run of that Workflow, or
 * null if the user sees none.
 */
export function useWorkflowRedirect({
  cluster,
  namespace,
  name,
  uid,
}: WorkloadRef): ServerQuery<string | null> {
  const { pathname, search, hash } = useLocation();
  return useServerQuery(
    ['workflow redirect', pathname, search, hash],
    async (api, options) => {
      if (uid || !WORKFLOW_NAME.test(name)) return null;
      for (const archived of [false, true]) {
        const query = { cluster, namespace, archived, q: `workflow/${name}` };
        const { items } = await api.listWorkloads(query, options);
        const run = items.find(each => findAttempt(each, name));
        if (!run) continue;
        const params = new URLSearchParams(search);
        const attempt = findAttempt(run, name);
        if (attempt !== run.attempt && !params.has('attempt'))
          params.set('attempt', String(attempt));
        // A later run may have its name.
        if (archived) params.set('uid', run.uid);
        const place = `/${cluster}/${namespace}/`;
        const path = pathname.replace(place + name, place + run.name);
        return [path, String(params)].filter(Boolean).join('?') + hash;
      }
      return null;
    },
  );
}

/** The Workflow of a launched run is named after the run and the attempt. After a reused name comes the start of its UID. */
function findAttempt(
  run: WorkloadSummary,
  workflowName: string,
): number | undefined {
  if (run.external)
    return run.external.workflowName === workflowName ? run.attempt : undefined;
  if (!workflowName.startsWith(run.name)) return undefined;
  const [, uidPrefix = '', attempt] =
    /^(?:-([0-9a-f]{5,8}))?-(\d+)$/.exec(workflowName.slice(run.name.length)) ??
    [];
  return attempt && run.uid.startsWith(uidPrefix) ? Number(attempt) : undefined;
}
