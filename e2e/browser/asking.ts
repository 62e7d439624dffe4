import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type {
  Approval,
  AskedApproval,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect, type Page } from '@playwright/test';
import { parse } from 'yaml';
import { Person } from '../Person';
import { EmbeddedApi } from './EmbeddedApi';
import { open } from './portal';
import { applyRefunds } from './refunds';

export const PORTAL = process.env.PORTAL_URL ?? 'http://localhost:7007';
const PIPELINES =
  '/apis/argoproj.io/v1alpha1/namespaces/agent-workloads-demo/workflowtemplates';
export const read = (file: string) =>
  parse(readFileSync(join(__dirname, file), 'utf8'));

/** Rita, in a portal that has the examples. */
export async function aRequester(
  file = 'pipeline.yaml',
  copy?: string,
): Promise<Person> {
  const cluster = new EmbeddedApi();
  const pipeline = read(`../../examples/approvals/${file}`);
  const name = copy ?? pipeline.metadata.name;
  pipeline.metadata.name = name;
  if (copy) pipeline.metadata.annotations['agent-workloads.io/title'] = copy;
  // Another test may be faster.
  await cluster.create(PIPELINES, pipeline).catch(async error => {
    if (!(await cluster.get(`${PIPELINES}/${name}`))) throw error;
  });
  const rita = await Person.signIn(PORTAL, 'rita');
  await rita.untilPipeline(name);
  await rita.untilTemplate('database');
  return rita;
}

/** Applies the refund example for the launch page, which loads its list of pipelines only once. */
export async function applyLaunchableRefunds(
  change?: (file: string) => string,
): Promise<string> {
  const pipeline = await applyRefunds(change);
  await (await Person.signIn(PORTAL, 'rita')).untilPipeline(pipeline);
  return pipeline;
}

export async function ask(
  rita: Person,
  request: object,
): Promise<AskedApproval> {
  const body = { title: 'A database for the shop', ...request };
  const answer = await rita.ask('/agent-workloads/approvals', body);
  const text = await answer.text();
  expect(answer.status, text).toBe(201);
  return JSON.parse(text);
}

export const openGate = (page: Page, url: string) =>
  open(page, url.slice(new URL(url).origin.length));

export async function approve(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Approve/ }).click();
  const dialog = page.getByRole('dialog');
  const done = page.getByText('You approved.');
  await expect(dialog.or(done)).toBeVisible();
  if (await dialog.isVisible())
    await dialog.getByRole('button', { name: /^Approve/ }).click();
  await expect(done).toBeVisible();
}

export async function endOf(rita: Person, id: string): Promise<Approval> {
  await expect
    .poll(async () => (await rita.client.getApproval(id)).isEnded)
    .toBe(true);
  return rita.client.getApproval(id);
}
