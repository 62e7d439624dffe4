import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { NEWEST_HOST_NODE } from '../../scripts/lib/hostNode';
import { readCodeBlocks } from '../readCodeBlocks';
import { followDockerfile, type Image } from './followDockerfile';
import type { Adopter } from './followGuide';

const GUIDE = 'how-to/run-in-production.md';
const POD = ['spec', 'template', 'spec'];

/** The commands of run-in-production.md, for the test's PostgreSQL and port. */
export function readDeployment({ deployedPort }: Adopter) {
  const [account, secrets, build, deploy, open] = readCodeBlocks(GUIDE, 'sh');
  const [manifest] = readCodeBlocks(GUIDE, 'yaml');
  assert(account && secrets && build && deploy && open && manifest);
  return {
    // A new app has no such group, and production's guest must stay a mere member of its team.
    account: account.replace(
      'group:default/platform',
      'user:default/colleague',
    ),
    secrets: secrets
      .replace('postgres.example.com', 'postgres.database')
      .replace('YOUR_PASSWORD', 'only-for-this-test'),
    build: build
      .trim()
      .split('\n')
      .filter(line => !/^docker |build-image/.test(line)),
    manifest,
    deploy,
    open: open.trim().replace(/7007$/, `${deployedPort}:$&`),
  };
}

/** Mounts the image's files over Node.js, and lets the guest stand in for the company's sign-in. */
function withImage(manifest: string, image: Image, port: number): string {
  const url = `http://localhost:${port}`;
  const env = {
    ...image.env,
    APP_CONFIG_app_baseUrl: url,
    APP_CONFIG_backend_baseUrl: url,
    APP_CONFIG_auth_providers_guest: JSON.stringify({
      dangerouslyAllowOutsideDevelopment: true,
      userEntityRef: 'user:default/guest',
    }),
  };
  const document = parseDocument(manifest);
  for (const [key, value] of Object.entries({
    image: `agent-workloads/node:${NEWEST_HOST_NODE}`,
    command: image.command,
    workingDir: '/app',
    env: Object.entries(env).map(([name, text]) => ({ name, value: text })),
    volumeMounts: [{ name: 'app', mountPath: '/app', readOnly: true }],
  }))
    document.setIn([...POD, 'containers', 0, key], value);
  document.setIn(
    [...POD, 'volumes'],
    [{ name: 'app', hostPath: { path: image.folder } }],
  );
  return document.toString();
}

/** Follows run-in-production.md, until the pod is ready. */
export async function deployBackstage(adopter: Adopter): Promise<void> {
  const { folder, shell, confirm, deployedPort } = adopter;
  const guide = readDeployment(adopter);
  await shell(`bash ${join(__dirname, '../cluster/images.sh')} node postgres`);
  await shell(`kubectl create -f ${join(__dirname, 'postgres.yaml')}`);

  await confirm(guide.account);
  await shell(guide.secrets);
  for (const command of guide.build) await shell(command);
  const image = await followDockerfile(adopter);
  assert.match(await shell(`ls ${image.folder}`), /app-config\.production/);
  await shell(`! grep development/guest ${image.folder}/app-config*`);
  writeFileSync(
    join(folder, 'backstage.yaml'),
    withImage(guide.manifest, image, deployedPort),
  );
  await shell('kubectl -n database rollout status deployment/postgres');
  await shell(guide.deploy);
}
