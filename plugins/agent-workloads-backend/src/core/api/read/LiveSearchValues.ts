import { listSecretValues } from '../../domain/run/masking/listSecretValues';
import { listRunParameters } from '../../domain/run/runParameters';
import {
  type SearchValues,
  toSearchValues,
} from '../../domain/workload/toSearchValues';
import type { History } from '../../storage/history/History';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';
import type { WorkloadGroup } from './WorkloadIndex';
import { toAttemptKey, type WorkloadSnapshot } from './WorkloadSnapshot';

const NONE: SearchValues = { values: '', pairs: '' };

/** The parameters by which a search finds live workloads. Snapshots are immutable, so each is read once. */
export class LiveSearchValues {
  readonly #known = new WeakMap<WorkloadSnapshot, SearchValues>();
  readonly #history: History;
  readonly #secrets: readonly string[];

  constructor(history: History, secrets: readonly string[]) {
    this.#history = history;
    this.#secrets = secrets;
  }

  /** Call it before a search. Only the archive has the values of a run whose Workflow is deleted or no longer cached. */
  async load(
    groups: Iterable<WorkloadGroup<WorkloadSnapshot>>,
    permitted: AllowedWorkloads,
  ): Promise<void> {
    const missing: WorkloadSnapshot[] = [];
    for (const { rows } of groups) {
      const [first] = rows;
      if (!first || !permitted.includes(first.source.resource)) continue;
      for (const { source } of rows)
        if (isOnlyInArchive(source) && !this.#known.has(source))
          missing.push(source);
    }
    const found = await this.#history.getSearchValues(
      missing.map(toAttemptKey),
    );
    missing.forEach((snapshot, index) =>
      this.#known.set(snapshot, found[index] ?? NONE),
    );
  }

  get(snapshot: WorkloadSnapshot): SearchValues {
    const known = this.#known.get(snapshot);
    if (known !== undefined || isOnlyInArchive(snapshot)) return known ?? NONE;
    const { kind, spec, workflow, scheduledTime, timeZone } = snapshot;
    const values = toSearchValues(
      {
        kind,
        spec,
        scheduledTime,
        timeZone,
        ...(workflow &&
          kind.usesConnection && {
            parameters: listRunParameters(workflow),
            listOtherValues: () => listSecretValues(workflow),
          }),
      },
      this.#secrets,
    );
    this.#known.set(snapshot, values);
    return values;
  }
}

function isOnlyInArchive({
  kind,
  workflow,
  status,
}: WorkloadSnapshot): boolean {
  return kind.usesConnection && !workflow && status.argoWorkflow !== undefined;
}
