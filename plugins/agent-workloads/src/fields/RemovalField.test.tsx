import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { anEnvironment } from '../../dev/examples';
import { expectNoA11yProblems } from '../__testUtils__';
import { page, renderForm } from '../__testUtils__/renderForm';

const PLACE = { cluster: 'embedded', namespace: 'team-a' };
const FORM = page(
  {
    confirmation: { type: 'string', 'ui:field': 'AgentWorkloadRemoval' },
    summary: {
      type: 'array',
      items: { type: 'string' },
      'ui:field': 'AgentWorkloadSummary',
      'ui:options': { removal: true },
    },
  },
  ['confirmation'],
);
const renderField = (detail: object) =>
  renderForm([FORM], {
    answers: new Map([
      [
        '/environments/embedded/team-a',
        {
          ...anEnvironment(PLACE),
          pipelines: ['refunds'],
          checks: [],
          ...detail,
        },
      ],
    ]),
    initial: PLACE,
  });
const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

describe('AgentWorkloadRemoval', () => {
  it('says first that GitOps manages the environment', async () => {
    const content = { waiting: [], running: 0, schedules: [] };
    await renderField({ content, managedBy: 'the Helm release teams' });
    expect(await screen.findByRole('alert')).toHaveTextContent(
      /^This environment is managed by the Helm release teams/,
    );
  });

  it('says what ends and stays, and takes only the name of the environment', async () => {
    const { created, container } = await renderField({
      bucket: 'files',
      dataLoss: ['Its S3 server is deleted.'],
      content: {
        waiting: ['first', 'second'],
        running: 1,
        schedules: ['week'],
      },
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(
      [
        'Deletes the namespace team-a and everything in it, including databases and volumes. This can’t be undone.',
        'Stops these runs, which are waiting for approval: first, second.',
        'Stops 1 active run.',
        'Waits up to 2 minutes for their exit handlers and logs. A log that isn’t stored by then is lost.',
        'Deletes these schedules: week.',
        'Deletes these pipelines: refunds.',
        'Its S3 server is deleted.',
      ].join(''),
    );
    await expectNoA11yProblems(container);
    const box = screen.getByRole('textbox');
    await userEvent.type(box, 'team-b');
    await press('Review');
    expect(
      await screen.findAllByText(/You typed “team-b”, but the namespace is/),
    ).not.toHaveLength(0);
    await userEvent.clear(box);
    await userEvent.click(box);
    await userEvent.paste(' team-a ');
    await press('Review');
    expect(
      await screen.findByRole('row', { name: /^Summary/ }),
    ).toHaveTextContent(/can’t be undone.*first, second/);
    await press('Create');
    expect(created).toHaveBeenCalledWith(
      expect.objectContaining({ ...PLACE, confirmation: 'team-a' }),
    );
  });

  it('says that somebody may not remove the environment', async () => {
    const removeRefusal = 'Only administrators can remove this environment';
    await renderField({ removeRefusal });
    expect(await screen.findByText(removeRefusal)).toBeVisible();
  });
});
