import { cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aPipeline } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const FORM =
  '/launch?pipeline=embedded/agent-workloads-demo/WorkflowTemplate/visual-analysis-template';
const KEY = '-----BEGIN KEY-----\nMIIEvQIBADAN\n-----END KEY-----\n';

const field = (name: RegExp) => screen.findByRole('textbox', { name });
const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));
const readStorage = () => JSON.stringify({ ...sessionStorage });

async function paste(name: RegExp, text: string) {
  await userEvent.click(await field(name));
  await userEvent.paste(text);
}

function openForm(query = '', pipeline: Partial<PipelineView> = {}) {
  cleanup();
  const parameters = [
    { name: 'as-of', required: false },
    { name: 'db-password', required: false },
  ];
  return renderPages(FORM + query, {
    pipelines: [aPipeline({ connected: true, parameters, ...pipeline })],
  });
}

async function launch(api: Awaited<ReturnType<typeof openForm>>['api']) {
  const spy = jest.spyOn(api, 'launch');
  await press('Launch');
  await waitFor(() => expect(spy).toHaveBeenCalled());
  return spy.mock.calls[0]?.[0].parameters;
}

it('warns of hidden characters, removes them on request, and otherwise sends them', async () => {
  const { api, container } = await openForm();
  await paste(/^as-of/, '2026-12\u200b-31\n');
  expect(await field(/^as-of/)).toHaveAccessibleDescription(
    /^Ends with a line break. Contains the invisible character U\+200B./,
  );
  await expectNoA11yProblems(container);
  await press('Remove hidden characters from as-of');
  expect(await field(/^as-of/)).toHaveValue('2026-12-31');
  expect(await field(/^as-of/)).toHaveFocus();

  await userEvent.keyboard(' ');
  expect(screen.queryByText('Ends with a space.')).toBeNull();
  await screen.findByText('Ends with a space.', {}, { timeout: 5000 });
  expect(await launch(api)).toEqual({ 'as-of': '2026-12-31 ' });
});

it('sends a pasted key whole, and keeps it out of the draft', async () => {
  const { api } = await openForm();
  await paste(/^db-password/, KEY);
  expect(
    screen.getByRole('button', { name: 'Show db-password' }),
  ).toBeVisible();
  expect(await field(/^db-password/)).not.toHaveAccessibleDescription();
  expect(readStorage()).not.toContain('MIIE');
  expect(await launch(api)).toEqual({ 'db-password': KEY });
});

it('asks again for a typed secret after a reload', async () => {
  await openForm();
  await paste(/^as-of/, 'today');
  await paste(/^db-password/, 'hunter2');
  await openForm();
  expect(await field(/^as-of/)).toHaveValue('today');
  expect(await field(/^db-password/)).toHaveValue('');
  expect(screen.getByText('db-password: ***')).toBeVisible();
});

it('keeps a secret that the form started with after a reload, without storing it', async () => {
  await openForm('&parameters.db-password=hunter2');
  await paste(/^as-of/, 'today');
  expect(readStorage()).not.toContain('hunter2');
  await openForm('&parameters.db-password=hunter2');
  expect(await field(/^as-of/)).toHaveValue('today');
  expect(await field(/^db-password/)).toHaveValue('hunter2');
});

it.each([true, false])(
  'says nothing about approvals or agents without a gate (connected: %s)',
  async connected => {
    const job = { connected, title: 'Back up', description: '', gates: [] };
    const { container } = await openForm('', { ...job, gateless: true });
    await field(/^as-of/);
    expect(container).not.toHaveTextContent(/approv|gate|the agent/i);
    const unknown = await openForm('', job);
    await field(/^as-of/);
    expect(unknown.container).toHaveTextContent(/approv/i);
  },
);
