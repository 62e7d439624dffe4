import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listRuleParameters } from '../../domain/rules/approval/listRuleParameters';
import { listSecretValues } from '../../domain/run/masking/listSecretValues';
import { listStepValues } from '../../domain/run/masking/runSecrets';
import {
  listRunParameters,
  type RunParameter,
} from '../../domain/run/runParameters';
import { toText } from '../../domain/argo/nodes/valueSources';
import { findKnownConnection } from '../../kube/namespaces/getConnection';
import {
  type AttemptRecord,
  getArchivedParameters,
} from '../../storage/history/History';
import type { ViewServices } from './services';
import { createRunMask } from '../masking/createRunMask';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';

export const MAX_VALUES = 64;
/** A longer one is a document, which no row can show. */
export const MAX_VALUE_LENGTH = 1000;

type Services = Pick<ViewServices, 'clusters' | 'getSecrets' | 'history'>;
type RowValues = Pick<WorkloadSummary, 'parameters' | 'ruleParameters'>;

/**
 * The masked parameters of each connected run on a page, in the same order. It reads no files, and the archive at most
 * once: `history.get` batches its queries. `records` are those of the rows, if they come from the archive.
 */
export function listRowValues(
  { clusters, getSecrets, history }: Services,
  rows: readonly WorkloadSnapshot[],
  permitted: AllowedWorkloads,
  records: ReadonlyArray<AttemptRecord | undefined> = [],
): Promise<Array<RowValues | undefined>> {
  const secretsByPlace = new Map<string, Promise<string[]>>();
  const readSecrets = ({ resource }: WorkloadSnapshot) => {
    const place = `${resource.cluster}/${resource.namespace}`;
    const secrets = secretsByPlace.get(place) ?? getSecrets(resource);
    secretsByPlace.set(place, secrets);
    return secrets;
  };
  return Promise.all(
    rows.map(async (row, index) => {
      const { kind, resource, clusterUid, uid, attempt } = row;
      if (!kind.usesConnection || !permitted.includes(resource))
        return undefined;
      try {
        const record = row.workflow
          ? undefined
          : (records[index] ??
            (await history.get({ clusterUid, workloadUid: uid, attempt })));
        const ruleParameters = listRuleParameters(
          row.status.gates ?? [],
          findKnownConnection(clusters, resource),
        );
        const secrets = await readSecrets(row);
        return {
          parameters: showValues(row, record, secrets, ruleParameters),
          ...(ruleParameters.length > 0 && { ruleParameters }),
        };
      } catch {
        // The list works without values, and the run's page says why they are missing.
        return undefined;
      }
    }),
  );
}

function showValues(
  { spec, workflow }: WorkloadSnapshot,
  record: AttemptRecord | undefined,
  secrets: readonly string[],
  first: readonly string[],
): WorkloadSummary['parameters'] {
  const chosen = Object.entries(spec.orchestration.parameters ?? {}).map(
    ([name, value]) => ({ name, value }),
  );
  const recorded = workflow
    ? listRunParameters(workflow)
    : record && getArchivedParameters(record);
  const parameters: readonly RunParameter[] = recorded ?? chosen;
  const mask = createRunMask(
    secrets,
    chosen,
    parameters,
    workflow ? listSecretValues(workflow) : listStepValues(record?.nodes ?? []),
    record?.outputs?.parameters ?? [],
  );
  return parameters
    .flatMap(({ name, value, source }) => {
      const text = source ? undefined : toText(value);
      return text && text.length <= MAX_VALUE_LENGTH ? { name, text } : [];
    })
    .sort(
      (a, b) => Number(first.includes(b.name)) - Number(first.includes(a.name)),
    )
    .slice(0, MAX_VALUES)
    .map(({ name, text }) => ({ name, value: mask(text, name) }));
}
