import assert from 'node:assert/strict';
import { expect } from '@playwright/test';
import { readCodeBlocks } from '../readCodeBlocks';
import type { Adopter } from './followGuide';

const ENVIRONMENT = 'agent-workloads-approvals';
const THEIR_FINALIZER = 'example.com/theirs';
/** The lockfile, the ignore lines for what stays, and the users that the test has added. */
const MAY_DIFFER = [
  '.dockerignore',
  '.gitignore',
  'examples/org.yaml',
  'yarn.lock',
];

/** Gives the cluster an environment whose steps use one of our roles, and another controller's finalizer on each Workflow. */
async function addTeamsOwn({ shell }: Adopter, namespace: string) {
  const print = readCodeBlocks('how-to/add-to-backstage.md', 'sh')
    .flatMap(code => code.split('\n'))
    .find(line => line.includes('--print install/approvals/namespace'));
  await shell(print ?? assert.fail('The guide adds no environment'));
  await shell(
    `kubectl -n ${ENVIRONMENT} create rolebinding steps --clusterrole agent-workloads-workflow --serviceaccount ${ENVIRONMENT}:default
    kubectl -n ${namespace} get workflows -o json |
      jq '.items[].metadata.finalizers += ["${THEIR_FINALIZER}"]' | kubectl replace -f -`,
  );
}

/** Follows "Uninstall" in upgrade.md. Returns what the installer has shown. */
export async function removeInstallation(
  adopter: Adopter,
  namespace: string,
): Promise<string> {
  const { shell, confirm } = adopter;
  const [remove, install] =
    readCodeBlocks('how-to/upgrade.md', 'sh')
      .find(code => code.includes('--remove'))
      ?.split('\n') ?? [];
  assert(remove && install, 'The guide has no removal');
  await addTeamsOwn(adopter, namespace);
  const listTeamsObjects = () =>
    shell(
      'kubectl get workflows,workflowtemplates -A -o custom-columns=:.metadata.name,:.metadata.uid,:.metadata.deletionTimestamp,:.spec.shutdown',
    );
  const before = await listTeamsObjects();

  const screen = await confirm(remove);
  await shell(install);
  expect(await shell(remove)).toContain('Nothing to remove');

  expect(await listTeamsObjects()).toBe(before);
  const marks = await shell(
    `kubectl -n ${namespace} get workflows --no-headers -o custom-columns=:.metadata.finalizers,:.metadata.ownerReferences`,
  );
  for (const row of marks.trim().split('\n'))
    expect(row.split(/\s+/)).toEqual([`[${THEIR_FINALIZER}]`, '<none>']);
  const left = await shell(
    'kubectl get crds,namespaces,clusterroles,clusterrolebindings,roles,rolebindings,validatingadmissionpolicies,validatingadmissionpolicybindings -A -o name | grep agent-workloads',
  );
  expect(left.trim().split('\n')).toEqual([
    `namespace/${ENVIRONMENT}`,
    'clusterrole.rbac.authorization.k8s.io/agent-workloads-workflow',
  ]);
  const changed = (await shell('git diff HEAD --name-only')).trim().split('\n');
  expect(changed.filter(file => !MAY_DIFFER.includes(file))).toEqual([]);
  expect(await shell('git status --porcelain')).not.toMatch(
    /vendor|\.env|local|\.cache/,
  );
  await shell(
    'test -s .env.yarn && test -d .cache/database && grep -x .env.yarn .dockerignore',
  );
  return screen;
}
