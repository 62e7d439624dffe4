import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Terms } from '../../../core/api/callers/ApproverValidator';
import type { Responsibility } from '../../../core/api/inventory/checkOwnersAndApprovers';
import { isPipeline } from '../../../core/api/inventory/findPipelines';
import { computeDefaultTerms } from '../../../core/api/inventory/Pipelines';
import { readCatalogMetadata } from '../../../core/api/inventory/readCatalogMetadata';
import type { TemplateLookup } from '../../../core/domain/argo/templates/resolveTemplate';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { isUserOrGroup } from '../../../core/domain/pipeline/connected/launchers';
import { readPipelineApproval } from '../../../core/domain/pipeline/floor';
import { listPipelineGates } from '../../../core/domain/pipeline/preflightPipeline';
import { getTargetParameter } from '../../../core/domain/pipeline/target';
import { splitCommaList } from '../../../core/domain/text';
import type { TermsSettings } from '../../../core/domain/workload/gates/terms';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import {
  createTemplateLookup,
  findEnvironment,
  getClusterTemplates,
} from '../../../core/kube/templates';

/** The terms that a pipeline's approvers must meet. Undefined if it asks nobody, or only a launch can tell whom. */
export function findApproverTerms(
  template: WorkflowTemplate,
  settings: TermsSettings,
  lookup: TemplateLookup,
): Terms | undefined {
  try {
    const terms = computeDefaultTerms(template, settings);
    // A target's owner joins the approvers, unless a floor limits them. Only a launch knows who that is.
    const isOpen =
      getTargetParameter(template) &&
      ![settings.approvalFloor, readPipelineApproval(template).floor].some(
        ({ approvers }) => approvers?.length,
      );
    const asksPeople =
      terms?.mode !== 'Policy' &&
      listPipelineGates(template, lookup).length > 0;
    return asksPeople && !isOpen ? terms : undefined;
  } catch {
    // The pipeline's own problems say that it can't be read.
    return undefined;
  }
}

/** The owner and launchers of an environment, and the owners and approvers of the pipelines that run there. */
export function listEnvironmentResponsibilities(
  settings: TermsSettings,
  store: ClusterStore,
  namespace: string,
): Responsibility[] {
  const ref = { cluster: store.name, namespace };
  const metadata = findEnvironment(store, namespace)?.metadata;
  const { owner } = readCatalogMetadata(metadata ?? {});
  const launchers = splitCommaList(
    metadata?.annotations?.[ANNOTATIONS.launchers],
  ).filter(isUserOrGroup);
  const lookup = createTemplateLookup(store, namespace);

  const pipelines = [
    ...store.templates.list(namespace),
    ...(getClusterTemplates(store, namespace)?.list() ?? []),
  ]
    .filter(template => isPipeline(template, undefined))
    .flatMap((template): Responsibility[] => {
      const { name } = template.metadata;
      const own = readCatalogMetadata(template.metadata).owner;
      const terms = findApproverTerms(template, settings, lookup);
      const fix = {
        advice: 'Change the pipeline, or correct the catalog',
        ...(template.kind === 'WorkflowTemplate' && {
          change: { ...ref, pipeline: name },
        }),
      };
      return [
        ...(own ? [{ what: `Owner of ${name}`, owner: own, ...fix }] : []),
        ...(terms ? [{ what: `Approvers of ${name}`, terms, ...fix }] : []),
      ];
    });
  const fix = {
    advice: 'Change the environment, or correct the catalog',
    change: ref,
  };
  return [
    ...(owner ? [{ what: 'Owner', owner, ...fix }] : []),
    ...launchers.map(each => ({ what: 'Launcher', owner: each, ...fix })),
    ...pipelines,
  ];
}
