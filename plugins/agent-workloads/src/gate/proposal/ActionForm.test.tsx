import { renderInTestApp } from '@backstage/test-utils';
import { fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { type ComponentProps, useState } from 'react';
import { ActionForm } from './ActionForm';

const onSave = jest.fn();

/** Renders the form again, as the page does when it gets news. */
function News(props: ComponentProps<typeof ActionForm>) {
  const [count, setCount] = useState(0);
  return (
    <>
      <button onClick={() => setCount(count + 1)}>News {count}</button>
      <ActionForm {...props} />
    </>
  );
}

/** Opens the form for an action with this schema. */
const open = (
  parameters: Record<string, unknown>,
  properties: Record<string, unknown>,
) =>
  renderInTestApp(
    <ActionForm
      action={{
        id: 'T-1',
        title: 'Pay',
        parameters,
        schema: {
          type: 'object',
          properties,
          required: Object.keys(properties),
        },
      }}
      onSave={onSave}
      onClose={() => {}}
    />,
  );

/** Types into the field of an amount, and applies it. */
async function enter(text: string) {
  const action = {
    id: 'T-1',
    title: 'Pay',
    parameters: { amount: 12.5 },
    schema: {
      type: 'object' as const,
      properties: { amount: { type: 'number' as const, title: 'Amount' } },
    },
    verdict: 'review' as const,
    reasons: [],
  };
  await renderInTestApp(
    <News action={action} onSave={onSave} onClose={() => {}} />,
  );
  const field = screen.getByLabelText('Amount');
  expect(field).toHaveValue('12.5');
  fireEvent.change(field, { target: { value: text } });
  fireEvent.click(screen.getByRole('button', { name: 'News 0' }));
  fireEvent.click(screen.getByRole('button', { name: 'Apply' }));
}

it.each([
  ['1.250,00', 1250],
  ['12,50 €', 12.5],
])('reads the amount %s as people mean it', async (text, amount) => {
  await enter(text);
  expect(onSave).toHaveBeenCalledWith({ amount });
});

it.each([
  ['1,250', 'This can mean 1250 or 1.2500. Enter one of them.'],
  ['twelve', 'Enter a number, for example 0.5.'],
  ['9007199254740993', /too many digits/],
])('keeps %s and says what is wrong', async (text, problem) => {
  await enter(text);
  expect(await screen.findByText(problem)).toBeVisible();
  expect(screen.getByLabelText('Amount')).toHaveValue(text);
  expect(onSave).not.toHaveBeenCalled();
});

const orNull = (schema: object) => ({ anyOf: [schema, { type: 'null' }] });

it('keeps null, and takes an emptied field for null', async () => {
  const parameters = {
    note: 'soon',
    limit: 5,
    color: 'red',
    days: 7,
    to: null,
  };
  await open(parameters, {
    note: orNull({ type: 'string' }),
    limit: orNull({ type: 'number' }),
    color: orNull({ type: 'string', enum: ['red', 'blue'] }),
    days: { type: 'number', enum: [7, 30] },
    to: orNull({ type: 'string', enum: ['Ann'] }),
  });
  await userEvent.clear(screen.getByLabelText(/note/));
  await userEvent.clear(screen.getByLabelText(/limit/));
  const choose = async (field: RegExp, choice: string) => {
    await userEvent.click(screen.getByRole('button', { name: field }));
    await userEvent.click(screen.getByRole('option', { name: choice }));
  };
  await choose(/color/, '–');
  await choose(/days/, '30');
  await userEvent.click(screen.getByRole('button', { name: 'Apply' }));
  expect(onSave).toHaveBeenCalledWith({
    note: null,
    limit: null,
    color: null,
    days: 30,
    to: null,
  });
});

it('keeps the lines of texts, also in lists, and an emptied text', async () => {
  const text = { type: 'string' };
  await open(
    { lines: ['one\ntwo'], note: 'a' },
    { lines: { type: 'array', items: text }, note: text },
  );
  const line = screen.getByDisplayValue(/one/);
  fireEvent.change(line, { target: { value: 'one\ntwo\nthree' } });
  fireEvent.change(screen.getByLabelText(/note/), { target: { value: '' } });
  fireEvent.click(screen.getByRole('button', { name: 'Apply' }));
  expect(onSave).toHaveBeenCalledWith({ lines: ['one\ntwo\nthree'], note: '' });
});

it('names the default of a parameter that the agent left out', async () => {
  await open({}, { notify: { type: 'boolean', default: true } });
  expect(screen.getByText('Default: true')).toBeVisible();
});

it('says which parameters stay as they are, and why', async () => {
  const iban = { type: 'string', pattern: '^DE' };
  await open({ iban: 'DE1', amount: 1 }, { iban, amount: { type: 'number' } });
  expect(
    screen.getByText(/“iban” can’t be edited, because .* “pattern”/),
  ).toBeVisible();
  fireEvent.change(screen.getByLabelText(/amount/), { target: { value: '2' } });
  fireEvent.click(screen.getByRole('button', { name: 'Apply' }));
  expect(onSave).toHaveBeenCalledWith({ iban: 'DE1', amount: 2 });
});

it('has nothing to apply if all parameters stay as they are', async () => {
  await open({ iban: 'DE1' }, { iban: { $ref: '#/$defs/Iban' } });
  expect(screen.getByText(/“iban” can’t be edited/)).toBeVisible();
  expect(screen.queryByRole('button', { name: 'Apply' })).toBeNull();
});

it('keeps the line endings of an edited text, also mixed ones', async () => {
  await open({ script: 'a\r\nb\nc\r\n' }, { script: { type: 'string' } });
  fireEvent.change(screen.getByLabelText(/script/), {
    target: { value: 'a\nb\nc\nd\n' },
  });
  fireEvent.click(screen.getByRole('button', { name: 'Apply' }));
  expect(onSave).toHaveBeenCalledWith({ script: 'a\r\nb\nc\r\nd\r\n' });
});

it('wraps a long proposed value', async () => {
  await open({ path: '/var/tmp' }, { path: { type: 'string' } });
  expect(screen.getByText('Proposed: /var/tmp').closest('div')).toHaveStyle({
    overflowWrap: 'anywhere',
  });
});
