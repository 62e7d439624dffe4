import { LOCAL, MAIN, readConfig } from '../config/planConfig';
import { APP_PACKAGE, BACKEND_PACKAGE } from './addPackages';
import type { AppFolder } from './AppFolder';
import { FORM_FIELDS } from './formFields';
import { PLUGIN } from './packageNames';
import { SECRETS_FILE } from './secrets';

export function describeNextSteps(app: AppFolder): string {
  return `${describeNotifications(app)}${describeFrontendLines(app)}
Next, in ${app.path}:
  yarn install
  ${getStartCommand(app)}
Then open ${findAddress(app)}/agent-workloads/setup. It says what is missing.`;
}

/** The command that starts this Backstage with our variables. */
function getStartCommand(app: AppFolder): string {
  const { packageManager = '' } = app.readJson('package.json');
  const loadsSecrets =
    /^yarn@(?![1-3]\.)/.test(packageManager) &&
    !/^injectEnvironmentFiles:/m.test(app.read('.yarnrc.yml'));
  const files = ['.env', ...(loadsSecrets ? [] : [SECRETS_FILE])].filter(file =>
    app.read(file).includes('AGENT_WORKLOADS_'),
  );
  return files.length > 0
    ? `(set -a; ${files.map(file => `. ./${file}; `).join('')}yarn start)`
    : 'yarn start';
}

function describeNotifications(app: AppFolder): string {
  return app
    .read(BACKEND_PACKAGE)
    .includes('"@backstage/plugin-notifications-backend"')
    ? ''
    : 'This Backstage has no notifications plugin, so nobody hears of gates and failures. See docs/how-to/notifications.md.\n';
}

/** The first value of a key under `app`. A config that can't be read has been reported by then. */
function readAppSetting(app: AppFolder, key: 'baseUrl' | 'packages'): unknown {
  try {
    return [LOCAL, MAIN]
      .map(file => readConfig(app, file).app?.[key])
      .find(Boolean);
  } catch {
    return undefined;
  }
}

/** With a variable in the address, only people know it. */
function findAddress(app: AppFolder): string {
  const address = readAppSetting(app, 'baseUrl');
  return typeof address === 'string' && !address.includes('$')
    ? address.replace(/\/$/, '')
    : 'YOUR-BACKSTAGE';
}

/** What people must write into their app themselves, because each app looks different. Empty if it finds plugins itself. */
function describeFrontendLines(app: AppFolder): string {
  const { dependencies = {} } = app.readJson(APP_PACKAGE);
  if ('@backstage/app-defaults' in dependencies)
    return `
Your app has the old frontend system. Add these lines to packages/app/src, unless it has them:

  import { ScaffolderFieldExtensions } from '@backstage/plugin-scaffolder-react';
  import * as agents from '${PLUGIN}';

  // in <FlatRoutes>
  <Route path="/agent-workloads" element={<agents.AgentWorkloadsPage />} />

  // in <Sidebar>
  <agents.AgentApprovalsSidebarItem />

  // in the route with <ScaffolderPage />
  <ScaffolderFieldExtensions>
${FORM_FIELDS.map(name => `    <agents.${name} />`).join('\n')}
  </ScaffolderFieldExtensions>
`;
  return readAppSetting(app, 'packages') === 'all'
    ? ''
    : `
Your config does not have "app.packages: all". Unless your app finds the plugin, add it to its features:

  import agentWorkloads from '${PLUGIN}/alpha';
`;
}
