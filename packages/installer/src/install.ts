import { addPackages, copyToVendor } from './app/addPackages';
import type { AppFolder } from './app/AppFolder';
import { describeNextSteps } from './app/describeNextSteps';
import { SECRETS_FILE } from './app/secrets';
import type { Options } from './options';
import {
  parseAccount,
  parseAdministrators,
  parseRequest,
} from './parseRequest';
import { addAdministrators } from './plans/addAdministrators';
import { addSettings } from './plans/addSettings';
import type { Plan } from './plans/Plan';
import { planAgents } from './plans/planAgents';
import { planConnection } from './plans/planConnection';
import { planExample } from './plans/planExample';
import { confirm, showChanges } from './terminal';
import { withRetryAdvice } from './text';

/** Installs, checks or upgrades. It shows each change, and makes it after a yes. */
export async function install(app: AppFolder, options: Options): Promise<void> {
  const request = parseRequest(options);
  const account = parseAccount(options);
  const administrators =
    options.administrators === undefined
      ? undefined
      : parseAdministrators(options.administrators);
  const isConfigOnly = options['config-only'];
  if (isConfigOnly && (options.modules !== undefined || options.example))
    throw new Error(
      "--config-only adds no packages, so it can't be used with --modules or --example.",
    );
  const { copies, reasons } = isConfigOnly
    ? { copies: [], reasons: [] }
    : addPackages(app, options);
  let plan: Plan;
  if (request) plan = planConnection(app, request);
  else if (options.example) plan = planExample(app);
  else plan = await planAgents(app, options, administrators);
  const notes = await addAdministrators(
    app,
    options,
    plan.isComplete ? undefined : administrators,
  );
  if (!plan.isComplete && !options.example)
    notes.push(...addSettings(app, options));
  const hasSecrets = plan.secretNames.length > 0;
  if (hasSecrets) app.protect(SECRETS_FILE);

  showChanges(app);
  for (const { target } of copies) console.log(`copy ${target}`);
  if (hasSecrets)
    console.log(
      `save in ${SECRETS_FILE}, which only you can read: ${plan.secretNames.join(', ')}`,
    );
  console.log(['', ...reasons, ...plan.lines, ...notes, ''].join('\n'));
  const writes = hasSecrets || app.listChanges().length + copies.length > 0;
  if (!writes && !plan.changesCluster) {
    console.log(
      plan.leavesWork
        ? "The installer can't fix that itself, and changed nothing."
        : 'Nothing to change.',
    );
    return;
  }
  if (!(await confirm(options))) {
    if (request || account || administrators || options.approvers)
      process.exitCode = 1;
    return;
  }
  if (plan.changesCluster) console.log('Applying the manifests…');
  withRetryAdvice(() => {
    const secrets = plan.apply();
    if (copies.length > 0) copyToVendor(app, copies);
    app.save(secrets);
  });
  if (hasSecrets)
    console.log(
      `Back up ${SECRETS_FILE}, and give its variables to your production backend.`,
    );
  if (isConfigOnly)
    console.log(
      'Restart Backstage with this config, and check its Setup page.',
    );
  else if (account && !request && copies.length === 0)
    console.log(
      'Deploy Backstage with this config, and check its Setup page. See docs/how-to/run-in-production.md.',
    );
  else console.log(describeNextSteps(app));
}
