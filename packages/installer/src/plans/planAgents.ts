import type { AppFolder } from '../app/AppFolder';
import { generateMissingKeys, listUnsetVariables } from '../app/secrets';
import { buildAgentConfig } from '../config/baseConfig';
import { hasSection, withSection } from '../config/editSection';
import { MAIN } from '../config/planConfig';
import type { Options } from '../options';
import { parseAccount, parseApprovers } from '../parseRequest';
import { getErrorMessage } from '../text';
import { askForAdministrators } from './addAdministrators';
import { describeActionSources } from './describeActionSources';
import { type Plan, toLocalPlan } from './Plan';
import { planRerun } from './planRerun';

/** Without `--connect`, a new app gets the config for agents, and one that has its config is checked. */
export async function planAgents(
  app: AppFolder,
  options: Options,
  named: string[] | undefined,
): Promise<Plan> {
  const { kubeconfig = '${AGENT_WORKLOADS_KUBECONFIG}' } = options;
  const approvers = parseApprovers(options.approvers ?? 'approvers')?.join(
    ', ',
  );
  const configs = app.configFiles.map(file => app.read(file));
  // People keep their section in any of the config files. That of the example must not keep them from a real one.
  const isOwn = (text: string) =>
    hasSection(text, 'agentWorkloads') && !text.includes('- name: embedded');
  if (configs.some(isOwn)) return planCheck(app, options);
  const stray = ['context', 'service-account', 'config-only'].find(
    name => name in options,
  );
  if (stray)
    throw new Error(
      `For a new installation, --${stray} needs --connect NAMESPACE.`,
    );
  const administrators =
    named ??
    (await askForAdministrators(
      'Agents run in environments, which only administrators can create and govern.',
      options,
    ));
  const config = buildAgentConfig({ kubeconfig, approvers, administrators });
  app.edit(MAIN, text => withSection(text, config));
  const hasKey = (section: string) =>
    configs.some(text => new RegExp(`^ +${section}:`, 'm').test(text));
  const known = app.readVariables();
  const keys = generateMissingKeys(hasKey, known);
  const unset = listUnsetVariables([config], { ...known, ...keys });
  const lines = [
    ...(unset.length > 0
      ? [`Before you start Backstage, set ${unset.join(', ')}.`]
      : []),
    ...describeActionSources(app),
  ];
  return { ...toLocalPlan(keys, lines), isComplete: true };
}

/** The packages can be upgraded without a cluster, unless an option asks for one. */
function planCheck(app: AppFolder, options: Options): Plan {
  const { context } = options;
  const account = parseAccount(options);
  try {
    return planRerun(app, { context, account });
  } catch (error) {
    if (context || account || options['config-only']) throw error;
    const lines = [
      `The cluster's CRDs and roles weren't checked. ${getErrorMessage(error)}`,
      'Update them before you start a newer backend. See docs/how-to/upgrade.md.',
    ];
    return { ...toLocalPlan({}, lines), leavesWork: true };
  }
}
