import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findRowValues } from '../../list/findRowValues';
import {
  pickRowValues,
  type RowValues,
  toRowValues,
} from '../../list/rowValues';
import { useServerQuery } from '../../shared/hooks/useServerQuery';
import { useAttempt } from '../../shared/hooks/useWorkload';

const COMPARED_RUNS = 20;

/** The values that a job's row has, and further ones if there is room. Undefined if there are none, or while they load. */
export function useHeaderValues(
  workload: WorkloadDetail,
  attempt: number,
): RowValues | undefined {
  const { cluster, namespace, uid, connection } = workload;
  const view = useAttempt(workload, attempt).data;
  const parameters = (connection && view?.parameters) ?? [];
  const values = toRowValues(parameters, workload);
  // A row shows the values that tell it from the pipeline's other runs.
  const { data, error } = useServerQuery(
    ['runs to compare', uid],
    (api, options) =>
      api.listWorkloads(
        {
          cluster,
          namespace,
          pipeline: workload.pipeline.name,
          sort: '-began',
          withParameters: true,
          limit: COMPARED_RUNS,
        },
        options,
      ),
    { enabled: values.size > 1 },
  );
  if (values.size === 1) return pickRowValues(values, []);
  if (values.size === 0 || !(data ?? error)) return undefined;
  const rows = data?.items ?? [];
  const others = rows.filter(row => row.uid !== uid);
  const run: WorkloadDetail = {
    ...workload,
    parameters,
    // Only a row names them, and an old run may have none.
    ruleParameters: (
      rows.find(row => row.uid === uid) ?? rows.find(row => row.ruleParameters)
    )?.ruleParameters,
  };
  const inRow =
    findRowValues([run, ...others])
      .get(run)
      ?.keys() ?? [];
  const peers = others.map(row => toRowValues(row.parameters ?? [], row));
  return pickRowValues(values, peers, [...inRow]);
}
