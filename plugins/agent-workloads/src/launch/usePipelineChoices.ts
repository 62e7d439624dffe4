import { useState } from 'react';
import type {
  PipelineView,
  EnvironmentRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toPipelineKey } from '../shared/hooks/useLinks';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { isSameEnvironment } from '../shared/isSameEnvironment';

type PipelineChoices = {
  /** Those that the user can launch, the suggested ones first. */
  pipelines: PipelineView[];
  /** The key of the one in the URL, or else of the only suggested one, or else of the only one. */
  chosen?: string;
  /** Those with the name in the URL if there are several, or else those with a component's label. */
  suggested: PipelineView[];
  /** The name in the URL, unless exactly one pipeline has it. */
  unclearName?: string;
  /** Adds one that a search has found. */
  remember(pipeline: PipelineView): void;
};

/** The URL has a pipeline's key or only its name. A schedule stays in its environment. */
export function usePipelineChoices(
  loaded: readonly PipelineView[],
  schedule?: EnvironmentRef,
): PipelineChoices {
  const [found, setFound] = useState<PipelineView[]>([]);
  const all = [...loaded, ...found];
  const remember = (pipeline: PipelineView) => {
    const key = toPipelineKey(pipeline);
    if (!all.some(each => toPipelineKey(each) === key))
      setFound([...found, pipeline]);
  };
  const [inUrl] = useSearchParam('pipeline');
  const [kubernetesId] = useSearchParam('kubernetesId');
  const [namespace] = useSearchParam('namespace');
  const isOffered = (pipeline: PipelineView) =>
    !pipeline.forPrograms &&
    pipeline.isLauncher !== false &&
    pipeline.environment?.mayLaunch !== false;
  const isNamed = (pipeline: PipelineView) =>
    inUrl === pipeline.name || inUrl === toPipelineKey(pipeline);
  const hasLabel = (pipeline: PipelineView) =>
    Boolean(kubernetesId) &&
    pipeline.kubernetesId === kubernetesId &&
    (!namespace || pipeline.namespace === namespace);
  const offered = all.filter(
    each =>
      (isOffered(each) || isNamed(each)) &&
      (!schedule || isSameEnvironment(schedule, each)),
  );
  const named = offered.filter(isNamed);
  const isUnclear = inUrl && !inUrl.includes('/') && named.length !== 1;
  const suggested = isUnclear ? named : offered.filter(hasLabel);
  const pipelines = [...new Set([...suggested, ...offered])];
  if (isUnclear) return { pipelines, suggested, remember, unclearName: inUrl };
  const chosen = inUrl
    ? (getOnlyKey(named) ?? inUrl)
    : (getOnlyKey(suggested) ?? getOnlyKey(pipelines));
  return { pipelines, suggested, remember, chosen };
}

function getOnlyKey([first, second]: PipelineView[]): string | undefined {
  return first && !second ? toPipelineKey(first) : undefined;
}
