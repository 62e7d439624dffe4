import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems } from '../__testUtils__';
import { page, renderForm } from '../__testUtils__/renderForm';

const PLACE = { cluster: 'embedded', namespace: 'team-a' };
const FORM = {
  template: 'template:default/new-pipeline',
  answers: { ...PLACE, name: 'refunds', command: 'a', bucket: 'files' },
  basis: '1a2b3c4d',
  managers: [],
  notInForm: [],
};
const createForm = (options: object) =>
  page({
    command: { type: 'string', title: 'Command' },
    bucket: { type: 'string', title: 'Bucket' },
    basis: {
      type: 'string',
      'ui:field': 'AgentWorkloadChanges',
      'ui:options': { dataFields: ['bucket'], ...options },
    },
  });
const PIPELINE = createForm({ pipelineField: 'name' });
const PATH = '/pipelines/embedded/team-a/refunds/form';
const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

describe('AgentWorkloadChanges', () => {
  it('says what changes, and answers with the version of it', async () => {
    const { created, container } = await renderForm([PIPELINE], {
      answers: new Map([[PATH, FORM]]),
      initial: { ...FORM.answers, command: 'b' },
    });
    const change = (await screen.findAllByRole('listitem')).at(-1);
    expect(change).toHaveTextContent('Command: a → b');
    await expectNoA11yProblems(container);
    await press('Review');
    await press('Create');
    expect(created).toHaveBeenCalledWith(
      expect.objectContaining({ command: 'b', basis: '1a2b3c4d' }),
    );
  });

  it("shows a field that now follows the platform once, with the platform's value", async () => {
    const questions = [
      { id: 'q', name: 'command', value: 'a', platformValue: 'b' },
    ];
    const { command: _, ...rest } = FORM.answers;
    await renderForm([PIPELINE], {
      answers: new Map([[PATH, { ...FORM, questions }]]),
      initial: { ...rest, platformValues: ['q'] },
    });
    expect(await screen.findByText('command: a → b')).toBeVisible();
    expect(screen.queryByText('empty')).toBeNull();
  });

  it('repeats the changes and their warnings in the review', async () => {
    const options = {
      pipelineField: 'name',
      ignoredFields: ['basis', 'summary'],
    };
    const form = page({
      ...createForm(options).schema.properties,
      summary: {
        type: 'array',
        items: { type: 'string' },
        'ui:field': 'AgentWorkloadSummary',
        'ui:options': options,
      },
    });
    const api = new RecordedPortal({
      answers: new Map([[PATH, { ...FORM, managers: ['flux'] }]]),
    });
    const schedule = {
      name: 'b',
      objective: 'Nightly',
      problem: 'Set repo',
      newDefaults: ['dry_run'],
      keptParameters: ['limit'],
      keepsApproval: true,
    };
    jest.spyOn(api, 'previewPipelineChange').mockResolvedValue({
      runs: { items: [{ name: 'a', objective: 'Refund 7' }], hasMore: false },
      schedules: { items: [schedule], hasMore: true },
      hasSchedules: true,
    });
    await renderForm([form], {
      api,
      initial: { ...FORM.answers, command: 'b' },
    });
    await screen.findByText(/“Refund 7”/);
    await press('Review');
    expect(
      await screen.findByRole('row', { name: /^Summary/ }),
    ).toHaveTextContent(
      /This is managed by flux.*Changes to refunds:Command: a → b.*“Nightly” can’t launch.*Set repo.*old version.*“Refund 7”.*new default for dry_run.*own value for limit.*own approval settings.*Some schedules/,
    );
  });

  it.each(['getPipelineForm', 'previewPipelineChange'] as const)(
    'asks for no confirmation while %s is pending',
    async method => {
      const api = new RecordedPortal({ answers: new Map([[PATH, FORM]]) });
      jest.spyOn(api, method).mockReturnValue(new Promise<never>(() => {}));
      const form = page({
        name: { type: 'string' },
        ...PIPELINE.schema.properties,
      });
      await renderForm([form], {
        api,
        initial: { ...FORM.answers, basis: FORM.basis },
      });
      await press('Review');
      expect(await screen.findAllByText(/^Wait for the list/)).not.toHaveLength(
        0,
      );
    },
  );

  it('allows a change whose effects are unknown, with a warning', async () => {
    const api = new RecordedPortal({ answers: new Map([[PATH, FORM]]) });
    jest
      .spyOn(api, 'previewPipelineChange')
      .mockRejectedValue(new ApiError(503, 'No schedules.'));
    await renderForm([PIPELINE], {
      api,
      initial: { ...FORM.answers, command: 'b' },
    });
    await screen.findByText(/^Couldn’t check which runs.*No schedules/);
    await press('Review');
    expect(await screen.findByRole('button', { name: 'Create' })).toBeVisible();
  });

  it('fills the review of something new before the lookup ends', async () => {
    const api = new RecordedPortal();
    jest.spyOn(api, 'listWorkloads').mockReturnValue(new Promise(() => {}));
    const form = page({
      namespace: { type: 'string' },
      ...createForm({}).schema.properties,
      summary: {
        type: 'array',
        items: { type: 'string' },
        'ui:field': 'AgentWorkloadSummary',
      },
    });
    await renderForm([form], { api, initial: PLACE });
    await press('Review');
    expect(
      await screen.findByRole('row', { name: /^Summary/ }),
    ).toHaveTextContent('This is new.');
  });

  it('says that nothing exists, or that nothing changes', async () => {
    const { answers: initial } = FORM;
    const { created } = await renderForm([PIPELINE], { initial });
    expect(await screen.findByText(/This is new/)).toBeVisible();
    await press('Review');
    await press('Create');
    expect(created).toHaveBeenCalledWith({ ...initial, basis: 'new' });
    const answers = new Map([[PATH, FORM]]);
    await renderForm([PIPELINE], { initial, answers });
    expect(await screen.findByText('Nothing changes.')).toBeVisible();
  });

  it('warns of what the form would replace, and of other owners', async () => {
    const notInForm = ['A step “check”.'];
    const managers = ['argocd-controller'];
    await renderForm([PIPELINE], {
      answers: new Map([[PATH, { ...FORM, managers, notInForm }]]),
      initial: FORM.answers,
    });
    expect(await screen.findByText(/A step “check”\./)).toBeVisible();
    expect(
      screen.getByText(/^This is managed by argocd-controller/),
    ).toBeVisible();
  });

  it('asks before an environment loses its files', async () => {
    const uses = { waiting: ['prices'], schedules: ['nightly'] };
    const content = { ...uses, running: 0, pipelines: [] };
    const { created } = await renderForm([createForm({})], {
      answers: new Map([
        ['/environments/embedded/team-a', { form: FORM, content, checks: [] }],
      ]),
      initial: { ...FORM.answers, bucket: 'other' },
    });
    expect(await screen.findByText(/approval: prices\./)).toBeVisible();
    expect(screen.getByText(/use it: nightly\./)).toBeVisible();
    await press('Review');
    expect(await screen.findAllByText(/^Confirm that/)).not.toHaveLength(0);
    await userEvent.click(
      screen.getByRole('checkbox', { name: /I understand/ }),
    );
    await press('Review');
    await press('Create');
    expect(created).toHaveBeenCalledWith(
      expect.objectContaining({ basis: FORM.basis }),
    );
  });

  it('names the data that stays, or is deleted, and sizes that do not work', async () => {
    const before = {
      ...PLACE,
      s3: 'versitygw',
      s3Size: '8Gi',
      storage: '20Gi',
    };
    const detail = {
      form: { ...FORM, answers: before },
      dataServices: ['postgres', 'versitygw'],
      checks: [],
    };
    const answers = new Map([['/environments/embedded/team-a', detail]]);
    await renderForm([createForm({})], {
      answers,
      initial: { ...before, s3Size: '50Gi' },
    });
    expect(
      await screen.findByText(/with their data: postgres\./),
    ).toBeVisible();
    expect(
      screen.getByText(/volume of versitygw can’t be resized/),
    ).toBeVisible();
    expect(screen.getByText(/exceed the storage limit/)).toBeVisible();
    await renderForm([createForm({})], {
      answers,
      initial: { ...before, removeData: true },
    });
    expect(
      (await screen.findByText('permanently deleted')).closest('li'),
    ).toHaveTextContent('The service postgres with all its data');
  });

  it('asks before it undoes what somebody else changed since the form was opened', async () => {
    await renderForm([PIPELINE], {
      answers: new Map([[PATH, FORM]]),
      initial: { ...FORM.answers, command: 'older', basis: '00000000' },
    });
    expect(
      await screen.findByText(/^The current configuration differs/),
    ).toBeVisible();
    await press('Review');
    expect(await screen.findAllByText(/^Confirm that/)).not.toHaveLength(0);
    await userEvent.click(
      screen.getByRole('checkbox', { name: /every change/ }),
    );
    await press('Review');
    expect(await screen.findByRole('button', { name: 'Create' })).toBeVisible();
  });

  it('lets people open a pull request for what the portal may not read', async () => {
    const reason = 'The portal has no account.';
    const { created } = await renderForm([createForm({})], {
      answers: new Map([
        [
          '/environments/embedded/team-a',
          { checks: [{ unchecked: true, reason }] },
        ],
      ]),
      initial: FORM.answers,
    });
    expect(await screen.findByText(/has no account/)).toBeVisible();
    await press('Review');
    await press('Create');
    expect(created).toHaveBeenCalledWith(
      expect.objectContaining({ basis: 'unreadable' }),
    );
  });

  it('takes nothing for new that it could not read', async () => {
    const api = new RecordedPortal();
    api.failNext = new ApiError(503, 'The cluster does not answer.');
    await renderForm([PIPELINE], { api, initial: FORM.answers });
    expect(
      await screen.findByText('The cluster does not answer.'),
    ).toBeVisible();
    await press('Review');
    expect(await screen.findAllByText(/^Wait for the list/)).not.toHaveLength(
      0,
    );
    expect(screen.queryByRole('button', { name: 'Create' })).toBeNull();
  });
});
