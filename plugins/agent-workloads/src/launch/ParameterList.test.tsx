import { useState } from 'react';
import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ParameterList } from './ParameterList';

function Form() {
  const [typed, setTyped] = useState({});
  return (
    <ParameterList
      pipeline={{
        parameters: [
          {
            name: 'limit',
            type: 'integer',
            required: false,
            preselected: '20',
          },
        ],
      }}
      values={{ limit: '20', ...typed }}
      getProblem={() => undefined}
      onChange={setTyped}
    />
  );
}

it('keeps an emptied number empty, and shows the preselected value that applies', async () => {
  await renderInTestApp(<Form />);
  const field = screen.getByDisplayValue('20');
  await userEvent.clear(field);
  expect(field).toHaveValue('');
  expect(field).toHaveAttribute('placeholder', expect.stringContaining('20'));
  await userEvent.type(field, '205');
  expect(field).toHaveValue('205');
});
