import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readSearchTitle } from '../../domain/run/readSearchTitle';
import { listSearchTexts } from '../../domain/workload/listSearchTexts';
import {
  parseSearch,
  type SearchTerm,
} from '../../domain/workload/parseSearch';
import { toSearchPair } from '../../domain/workload/toSearchValues';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import type { ViewContext } from './workloadViews';

type Filter = (snapshot: WorkloadSnapshot) => boolean;

/** Searches live workloads, as `applySearch` searches the archive. */
export function createSearchFilter(text: string, context: ViewContext): Filter {
  const terms = parseSearch(text).terms.map(term =>
    createTermFilter(term, context),
  );
  return snapshot => terms.every(matches => matches(snapshot));
}

export function createTermFilter(
  { text, pair, workflowNames, attempts }: SearchTerm,
  { caller, getSearchValues }: ViewContext,
): Filter {
  const needle = toSearchText(text);
  const sought = pair && toSearchPair(pair);
  const hasValue = (snapshot: WorkloadSnapshot) => {
    const { values = '', pairs = '' } = getSearchValues?.(snapshot) ?? {};
    return values.includes(needle) || (sought && pairs.includes(sought));
  };
  return snapshot => {
    const { resource, spec, attempt, workflow } = snapshot;
    const { workflowRef, workflowTemplateRef } = spec.orchestration;
    const isNamed = workflowRef
      ? workflowNames.includes(workflowRef.name)
      : attempts.some(
          each =>
            each.name === resource.name &&
            snapshot.uid.startsWith(each.uidPrefix) &&
            each.attempt <= attempt,
        );
    return (
      isNamed ||
      workflowTemplateRef.name.includes(needle) ||
      listSearchTexts(resource.name, snapshot).some(each =>
        toSearchText(each).includes(needle),
      ) ||
      Boolean(
        ((workflow && readSearchTitle(workflow)?.includes(needle)) ||
          hasValue(snapshot)) &&
        caller.values?.includes(resource),
      )
    );
  };
}
