import { assertError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type { JsonObject } from '@backstage/types';
import type {
  EnvironmentValues,
  NetworkPreview,
  TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asInitiator, type Portal } from '../support';

const hasLegacyRules = (present: TemplateForm | undefined) =>
  present?.answers.networkRules === 'legacy';

/**
 * With the legacy rules, a team's list replaced the platform's. Adding the platform's entries now would widen rules that
 * the user chose to keep.
 */
export function withoutReplacedLists(
  shared: JsonObject | undefined,
  given: JsonObject,
  present: TemplateForm | undefined,
): JsonObject | undefined {
  if (!hasLegacyRules(present) || given.networkRules === 'strict')
    return shared;
  const names = Object.keys({ ...present?.answers, ...present?.values });
  const kept = { ...shared };
  if (given.serviceCidrs && names.includes('serviceCidrs'))
    delete kept.serviceCidrs;
  if (
    (given.serviceNamespaces || present?.values?.serviceNamespaces) &&
    names.some(name => name.endsWith('Namespaces'))
  )
    delete kept.serviceNamespaces;
  return kept;
}

/** Asks the backend for the values that depend on the cluster. A pull request can be opened without its answer. */
export async function chooseNetwork(
  portal: Portal,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
  options: {
    values: EnvironmentValues;
    wantsStrictRules: boolean;
    present: TemplateForm | undefined;
  },
): Promise<NetworkPreview> {
  const { values, wantsStrictRules, present } = options;
  const { cluster, namespace } = values;
  try {
    return await portal.api.previewEnvironmentNetwork(
      { cluster, namespace },
      {
        values: {
          ...values,
          networkRules: wantsStrictRules ? 'strict' : 'legacy',
          // The completed value depends on the rules, which aren't chosen yet.
          testIsolation: undefined,
        },
      },
      await asInitiator(portal, ctx),
    );
  } catch (error) {
    // A guess could change the rules or the verdicts of an environment that exists.
    if (present || ctx.signal?.aborted) throw error;
    assertError(error);
    return {
      values: {
        networkRules: 'strict',
        requireTrial: true,
        discoveredApiServer: { cidrs: [], ports: [] },
      },
      warnings: [
        `The network rules couldn't be checked against the cluster: ${error.message}`,
      ],
    };
  }
}
