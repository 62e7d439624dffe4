import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { page, renderForm } from '../__testUtils__/renderForm';

const PLACE = { cluster: 'embedded', namespace: 'team-a' };

it('a name says at once that its pipeline exists, and offers its values', async () => {
  const form = {
    template: 'template:default/new-pipeline',
    answers: {},
    basis: '1a2b',
    managers: [],
    notInForm: [],
  };
  const name = { type: 'string', 'ui:field': 'AgentWorkloadPipelineName' };
  await renderForm([page({ name })], {
    initial: PLACE,
    answers: new Map([['/pipelines/embedded/team-a/refunds/form', form]]),
  });
  const field = await screen.findByRole('textbox', { name: /^Name/ });
  await userEvent.type(field, 'refunds');
  expect(await screen.findByText(/This pipeline exists\./)).toBeVisible();
  expect(
    screen.getByRole('link', { name: /^Load its current/ }),
  ).toHaveAttribute(
    'href',
    expect.stringContaining('/change?cluster=embedded&namespace=team-a&'),
  );
  await userEvent.type(field, '-2');
  expect(screen.queryByText(/This pipeline exists\./)).toBeNull();
});

it('no list has two items with one name', async () => {
  const items = {
    type: 'object',
    properties: { name: { type: 'string', title: 'Name' } },
  };
  const list = { type: 'array', 'ui:field': 'AgentWorkloadNamedList', items };
  const questions = [{ name: 'max_amount' }, { name: 'max_amount' }];
  const { created } = await renderForm([page({ questions: list })], {
    initial: { questions },
  });
  const press = async (name: string) =>
    userEvent.click(await screen.findByRole('button', { name }));
  await press('Review');
  expect(
    await screen.findAllByText(/The name “max_amount” is used twice/),
  ).not.toHaveLength(0);
  const [, second] = screen.getAllByRole('textbox', { name: 'Name' });
  await userEvent.type(second ?? document.body, '_2');
  await press('Review');
  await press('Create');
  expect(created).toHaveBeenCalledWith({
    questions: [{ name: 'max_amount' }, { name: 'max_amount_2' }],
  });
});
