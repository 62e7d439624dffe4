import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadCreatePermission,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EVERY_USER } from '../../domain/pipeline/connected/launchers';
import type { NamespaceDecision } from '../permissions/NamespacePermissions';
import { EVERY_CALLER } from '../permissions/roles/Holders';
import { describeLaunch } from '../callers/assertLauncher';

/** Adds who may launch a pipeline, and why the caller may not. */
export function withLaunchAccess(
  view: PipelineView,
  launchable: NamespaceDecision,
): PipelineView {
  const { roles } = launchable;
  const { cluster, namespace, name, kind } = view;
  const scope = { cluster, namespace, template: { name, kind } };
  const holders = roles.listNamespaceHolders(
    agentWorkloadCreatePermission,
    scope,
  );
  const isLauncher = roles.isAmong(holders);
  // The catalog offers users a template only if it finds no problem, and it isn't the one who launches.
  const byPolicy = launchable.withHolders(EVERY_CALLER);
  const refusal = (
    roles.person || holders.bindsAdministrators ? launchable : byPolicy
  ).findRefusal(scope, describeLaunch(scope));
  const launchers = holders.lists.filter(list => !list.includes(EVERY_USER));
  const mayReadValues = () =>
    roles.isAmong(
      roles.listRunHolders(agentWorkloadArtifactReadPermission, {
        cluster,
        namespace,
        name: '',
      }),
    );
  return {
    ...(!view.connected || isLauncher || mayReadValues()
      ? view
      : withoutDefaults(view)),
    ...(launchers.length > 0 && { launchers, isLauncher }),
    ...(refusal && !byPolicy.includes(scope) && { lacksPermission: true }),
    ...(refusal && { problems: [refusal, ...view.problems] }),
  };
}

/** A template's defaults are the values of most of its runs. */
function withoutDefaults(view: PipelineView): PipelineView {
  return {
    ...view,
    parameters: view.parameters.map(
      ({ default: _default, enum: _enum, ...parameter }) => parameter,
    ),
  };
}
