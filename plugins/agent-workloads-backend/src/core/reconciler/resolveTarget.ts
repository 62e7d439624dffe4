import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  computeEffectiveTerms,
  type EffectiveTerms,
  type TermsOptions,
} from '../domain/workload/gates/terms';
import type { Problem } from '../domain/pipeline/problem';
import type { WorkflowTemplate } from '../domain/argo/types';
import {
  getTargetParameter,
  getTargetRef,
  type Target,
} from '../domain/pipeline/target';
import { getErrorMessage } from '../domain/text';

export const CATALOG_UNAVAILABLE = 'CatalogUnavailable';

/** Why a run can't work on a target. */
export type TargetProblem = Omit<Problem, 'field'>;

/** Looks up the targets of pipelines. Both methods reject if the catalog is unavailable. */
export interface TargetResolver {
  /** Reads with the backend's own credentials unless others are given. */
  resolve(
    entityRef: string,
    context: {
      environment?: Readonly<Record<string, string>>;
      credentials?: BackstageCredentials;
    },
  ): Promise<Target | TargetProblem>;
  /** Undefined if the target's owner can approve under these terms. */
  checkOwner(
    target: Target,
    terms: GateTerms,
    authors?: readonly string[],
  ): Promise<TargetProblem | undefined>;
}

/** The terms of the next attempt. It may start only if there are no problems. */
export interface TargetResolution extends EffectiveTerms {
  target?: Target;
  problems: Problem[];
}

/** Resolves the target of the next attempt. Undefined if the pipeline has none. */
export async function resolveTarget(
  resolver: TargetResolver,
  options: TermsOptions &
    Parameters<TargetResolver['resolve']>[1] & {
      template?: WorkflowTemplate;
      authors?: readonly string[];
    },
): Promise<TargetResolution | undefined> {
  const parameter = getTargetParameter(options.template);
  if (parameter === undefined || options.connection) return undefined;
  const field = `spec.orchestration.parameters.${parameter}`;
  const toResolution = (
    problem?: TargetProblem | Problem,
    target?: Target,
  ): TargetResolution => ({
    ...computeEffectiveTerms({ ...options, target: target ?? {} }),
    target,
    problems: problem ? [{ field, ...problem }] : [],
  });
  const entityRef = getTargetRef(options.template, options.spec);
  if (entityRef === undefined)
    return toResolution({
      code: 'InvalidTarget',
      message: 'Enter the ref of a component, such as component:default/shop',
    });
  try {
    const target = await resolver.resolve(entityRef, options);
    if ('code' in target) return toResolution(target);
    const { terms } = toResolution(undefined, target);
    return toResolution(
      await resolver.checkOwner(target, terms, options.authors),
      target,
    );
  } catch (error) {
    return toResolution({
      code: CATALOG_UNAVAILABLE,
      field: '',
      message: `Nothing can start until the catalog is available to look up ${entityRef}: ${getErrorMessage(
        error,
      )}`,
    });
  }
}
