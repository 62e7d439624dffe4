import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import { Person } from '../Person';
import { readCodeBlocks } from '../readCodeBlocks';

/** How long install.md says that the catalog can take to read a file again. */
const CATALOG_REFRESH_MS = 180_000;

export type Urls = { pages: string; backend: string };

/** A new Backstage app, and a terminal in its folder. */
export interface Adopter {
  folder: string;
  shell(script: string): Promise<string>;
  /** Runs a command in a terminal, and answers its question with yes. */
  confirm(script: string): Promise<string>;
  /** Runs a command that starts Backstage, for as long as the work takes. */
  whileRunning<T>(script: string, work: (urls: Urls) => Promise<T>): Promise<T>;
  /** The same for a command that forwards `deployedPort` to a deployed Backstage. */
  whileForwarding<T>(
    script: string,
    work: (urls: Urls) => Promise<T>,
  ): Promise<T>;
  deployedPort: number;
}

/** Waits until Setup mentions `text`, and reports no problem. With `strict`, a warning is one too. */
export async function untilSetupPasses(
  backend: string,
  text: string,
  { strict = false } = {},
): Promise<void> {
  const { client } = await Person.signIn(backend, '', 'guest');
  // A person is slower than the catalog and the caches.
  await expect(async () => {
    const { sections } = await client.getSetup();
    const checks = sections.flatMap(({ lines }) => lines);
    // What pods need is checked only with a provisioner.
    expect(checks.filter(each => !each.healthy && !each.unchecked)).toEqual([]);
    if (strict) expect(checks.filter(each => each.warning)).toEqual([]);
    expect(JSON.stringify(sections)).toContain(text);
  }).toPass({ timeout: 120_000 });
}

/** Signs in as the user whom the backend takes its guest for, once the catalog has read that user's group. */
export async function signInMember(
  backend: string,
  user: string,
  beforeEachTry?: () => void,
) {
  let person: Person | undefined;
  await expect(async () => {
    beforeEachTry?.();
    person = await Person.signIn(backend, '', 'guest');
    const response = await person.ask('/auth/v1/userinfo');
    const { sub, ent } = (await response.json()).claims;
    expect(sub).toBe(user);
    expect(ent).toHaveLength(2);
  }).toPass({ timeout: CATALOG_REFRESH_MS });
  assert(person);
  return person;
}

/** Does what the code blocks of "Install only approval requests" say, in their order, and approves the request in a browser. */
export async function followGuide(
  guide: string,
  { folder, shell, confirm, whileRunning }: Adopter,
  options: { chrome: string; picture: string },
): Promise<void> {
  const [section = ''] =
    /^## Install only approval requests$[^]*?^## /m.exec(guide) ?? [];
  const blocks = [...section.matchAll(/```\w+\n([^]*?)```/g)].map(
    ([, text]) => text,
  );
  const next = () =>
    blocks.shift() ?? assert.fail('The guide has too few steps');
  const edit = (name: string, place: string, replacement: string) => {
    const file = join(folder, name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(place, replacement));
  };

  await shell(next());
  await shell(next());
  appendFileSync(join(folder, 'app-config.yaml'), next());
  appendFileSync(join(folder, 'app-config.local.yaml'), next());
  edit('app-config.yaml', 'pluginSources:', '$&\n      - agent-workloads');
  const [add = '', install = ''] = next().split('\n');
  await confirm(add);
  await shell(install);

  await whileRunning(next(), ({ backend }) =>
    untilSetupPasses(backend, 'ready for approval requests'),
  );

  const addColleague = readCodeBlocks('how-to/install.md', 'sh').find(code =>
    code.includes('org.yaml'),
  );
  await shell(addColleague ?? assert.fail('install.md adds no user'));
  const { id, url } = await whileRunning(next(), async ({ backend }) => {
    await signInMember(backend, 'user:default/colleague');
    await untilSetupPasses(backend, 'ready for approval requests');
    const response = await shell(
      next().replaceAll('http://localhost:7007', backend),
    );
    expect(response).toContain('/gate');
    return JSON.parse(response);
  });

  await whileRunning(next(), async ({ backend }) => {
    const browser = await chromium.launch({ executablePath: options.chrome });
    const page = await browser.newPage();
    try {
      page.setDefaultTimeout(120_000);
      await page.goto(url);
      await page.getByRole('button', { name: 'Enter' }).click();
      await page.getByRole('button', { name: 'Approve', exact: true }).click();
      const { client } = await Person.signIn(backend, '', 'guest');
      await expect
        .poll(() => client.getApproval(id), { timeout: 120_000 })
        .toMatchObject({ mayProceed: true, isEnded: true });
      await page
        .getByText('Waiting', { exact: true })
        .waitFor({ state: 'hidden' });
    } finally {
      await page.screenshot({ path: options.picture });
      await browser.close();
    }
  });
  assert.deepEqual(blocks, [], 'The guide has more steps');
}
