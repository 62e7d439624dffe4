import { readQuantity } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import { findExceededLimit } from './bounds';
import { createReferenceLoader } from './lintTemplate';
import { listContainers, type IndexedTemplate } from './parts';
import {
  listReachableSteps,
  listStepSecrets,
  type SecretReference,
} from './secrets';
import { type PipelineTemplate, readPipeline } from './shape';

/** What the cluster must have before a step can start. */
export interface StepRequirements {
  step: string;
  secrets: SecretReference[];
  /** By the names that quotas use, e.g. `limits.cpu`. */
  size: Record<string, number>;
}

/** What the steps of a pipeline need. Undefined if any part of it can't be read. */
export function listStepRequirements(
  manifest: unknown,
  lookup: TemplateLookup,
): StepRequirements[] | undefined {
  const read = findExceededLimit(manifest) ? undefined : readPipeline(manifest);
  if (!read || 'problems' in read) return undefined;
  const others = createReferenceLoader(lookup);
  const steps = listReachableSteps(read.pipeline, others).map(indexed => ({
    step: indexed.template.name,
    secrets: listStepSecrets(indexed, read.pipeline),
    size: sumStepResources(indexed, read.pipeline.spec.templateDefaults),
  }));
  return others.problems.length > 0 ? undefined : steps;
}

/** Init containers have ended before the others start. */
function sumStepResources(
  { template, path }: IndexedTemplate,
  defaults: Partial<PipelineTemplate> = {},
): Record<string, number> {
  const steady = { ...template, initContainers: undefined };
  const containers = listContainers({ template: steady, path }).map(
    ({ container }) => {
      const main = (['container', 'script'] as const).find(
        type => template[type] === container,
      );
      const preset = main && defaults[main]?.resources;
      const { limits, requests } = container.resources ?? {};
      return {
        limits: { ...preset?.limits, ...limits },
        requests: { ...preset?.requests, ...requests },
      };
    },
  );
  const total = (kind: 'limits' | 'requests', name: string) => {
    const sum = containers
      .map(resources =>
        // Without a request, Kubernetes requests the limit.
        readQuantity(resources[kind][name] ?? resources.limits[name] ?? ''),
      )
      .reduce<number>((all, quantity = 0) => all + quantity, 0);
    return Math.round(sum * 1000) / 1000;
  };
  return {
    pods: Math.sign(containers.length),
    'limits.cpu': total('limits', 'cpu'),
    'limits.memory': total('limits', 'memory'),
    'requests.cpu': total('requests', 'cpu'),
    'requests.memory': total('requests', 'memory'),
  };
}
