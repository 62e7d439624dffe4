import { assertError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type { JsonObject } from '@backstage/types';
import type {
  EnvironmentValues,
  NetworkPreview,
  TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getInitiatorOptions, type BackendOptions } from '../support';

const hasLegacyRules = (existing: TemplateForm | undefined) =>
  existing?.answers.networkRules === 'legacy';

/**
 * With the legacy rules, a team's list replaced the platform's. Adding the platform's entries now would widen rules that
 * the user chose to keep.
 */
export function listReplacedLists(
  formValues: JsonObject,
  existing: TemplateForm | undefined,
): string[] {
  if (!hasLegacyRules(existing) || formValues.networkRules === 'strict')
    return [];
  const names = Object.keys({ ...existing?.answers, ...existing?.values });
  const replacesCidrs =
    formValues.serviceCidrs && names.includes('serviceCidrs');
  const replacesNamespaces =
    (formValues.serviceNamespaces || existing?.values?.serviceNamespaces) &&
    names.some(name => name.endsWith('Namespaces'));
  return [
    ...(replacesCidrs ? ['serviceCidrs'] : []),
    ...(replacesNamespaces ? ['serviceNamespaces'] : []),
  ];
}

/** Asks the backend for the values that depend on the cluster. A pull request can be opened without its answer. */
export async function chooseNetwork(
  backend: BackendOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
  options: {
    values: EnvironmentValues;
    wantsStrictRules: boolean;
    existing: TemplateForm | undefined;
  },
): Promise<NetworkPreview> {
  const { values, wantsStrictRules, existing } = options;
  const { cluster, namespace } = values;
  try {
    return await backend.api.previewEnvironmentNetwork(
      { cluster, namespace },
      {
        values: {
          ...values,
          networkRules: wantsStrictRules ? 'strict' : 'legacy',
          // The completed value depends on the rules, which aren't chosen yet.
          testIsolation: undefined,
        },
      },
      await getInitiatorOptions(backend, ctx),
    );
  } catch (error) {
    // A guess could change the rules or the verdicts of an environment that exists.
    if (existing || ctx.signal?.aborted) throw error;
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
