// eslint-disable-next-line no-restricted-imports
import { readFileSync } from 'node:fs';
import { fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { parse } from 'yaml';
import { anEnvironment, aPipeline } from '../../dev/examples';
import { renderForm } from '../__testUtils__/renderForm';
import { toInitialAnswers } from './toInitialAnswers';

const CLUSTER = {
  name: 'embedded',
  namespaces: [],
  healthy: true,
  newNamespaces: ['team-*'],
  sharedServices: ['s3', 'postgres', 'browserless', 'litellm'],
};
const owner = 'group:default/board';
const PRICES = {
  title: 'Prices',
  owner,
  cluster: 'embedded',
  namespace: 'team-prices',
  pipeline: 'none',
  s3: 'shared',
};
const form = {
  template: 'template:default/pipeline-environment',
  answers: PRICES,
  basis: '1a2b3c4d',
  managers: [],
  notInForm: [],
};
const WITH_PRICES = {
  environments: [anEnvironment({ namespace: PRICES.namespace, owner })],
  answers: new Map([
    ['/environments/embedded/team-prices', { form, checks: [] }],
  ]),
};

function readPages(name: string) {
  const file = `${__dirname}/../../../../templates/${name}/template.yaml`;
  return parse(readFileSync(file, 'utf8')).spec.parameters;
}

function renderTemplate(
  name: string,
  options: Parameters<typeof renderForm>[1] = {},
  pageField = 'AgentWorkloadForm',
) {
  const pages = readPages(name);
  expect(pages).toHaveLength(1);
  const schema = { ...pages[0], 'ui:field': pageField };
  return renderForm([{ title: 'Page', schema }], {
    clusters: [CLUSTER],
    initial: { owner },
    ...options,
  });
}

const press = async (name: string) =>
  userEvent.click(
    await screen.findByText(name, { selector: 'button, button *, summary' }),
  );
async function fill(label: RegExp, text: string) {
  await userEvent.clear(await screen.findByLabelText(label));
  await userEvent.paste(text);
}
const listOpenFolds = () =>
  [...document.querySelectorAll('details[open] > summary')].map(
    each => each.textContent,
  );

const listReviewRows = () =>
  [...document.querySelectorAll('tr')].map(row => row.textContent);

// The form warns about `enumNames` on every render, but Backstage's review needs them.
beforeEach(() => {
  jest.spyOn(console, 'warn').mockImplementation(() => {});
});
afterEach(() => {
  jest.restoreAllMocks();
  window.history.replaceState(null, '', '/');
});

describe('the environment template', () => {
  it.each([
    ['a pause', () => {}],
    ['leaving the field', () => userEvent.tab()],
  ])(
    'takes a typed title after %s, and names the namespace after it',
    async (_, end) => {
      await renderTemplate('pipeline-environment');
      await userEvent.type(
        await screen.findByLabelText(/^Title/),
        'Pricex{Backspace}s',
      );
      await end();
      expect(
        await screen.findByDisplayValue('team-prices'),
      ).toBeInTheDocument();
      expect(screen.getByLabelText(/^Title/)).toHaveValue('Prices');
    },
  );

  it.each([
    [false, 'show'],
    [true, 'pullRequest'],
  ])(
    'tells somebody who may not apply it at once, and with a repository %s delivers by %s',
    async (hasRepository, delivery) => {
      const createRefusal = 'Only administrators can create environments';
      const list = {
        items: [],
        incomplete: [],
        mayCreate: false,
        createRefusal,
      };
      const { created, api } = await renderTemplate('pipeline-environment', {
        clusters: [{ ...CLUSTER, hasRepository }],
        answers: new Map([['/environments', list]]),
      });
      const plan = jest.spyOn(api, 'planManifests');
      await screen.findByText(/^Only administrators .* get the manifests/);
      expect(screen.getByLabelText('Apply the environment now')).toBeDisabled();
      await fill(/^Title/, 'Prices');
      await userEvent.click(screen.getByLabelText('Our own agents'));
      await screen.findByText('No environment in “embedded” has this name.');
      await press('Review');
      await press('Create');
      expect(created).toHaveBeenCalledWith(
        expect.objectContaining({ delivery, namespace: 'team-prices' }),
      );
      expect(plan).not.toHaveBeenCalled();
    },
  );

  it('says first that GitOps manages it, and leads to the manifests @exhaustive', async () => {
    const managedBy = 'the Argo CD application teams';
    const pages = readPages('pipeline-environment');
    const { created } = await renderTemplate('pipeline-environment', {
      ...WITH_PRICES,
      answers: new Map([
        ['/environments/embedded/team-prices', { form, managedBy, checks: [] }],
      ]),
      initial: JSON.parse(
        JSON.stringify(toInitialAnswers({ form, pages, managedBy })),
      ),
    });
    await screen.findByText(/^This environment is managed by the Argo CD/);
    await press('Review');
    await screen.findByText('Create');
    expect(document.querySelector('tr')).toHaveTextContent(
      /^This environment is managed/,
    );
    await press('Create');
    expect(created).toHaveBeenCalledWith(
      expect.objectContaining({ delivery: 'show' }),
    );
  });

  it.each([
    ['AgentWorkloadForm', ''],
    ['NotRegistered', ' @exhaustive'],
  ])('needs only three answers, with %s%s', async pageField => {
    const { created } = await renderTemplate(
      'pipeline-environment',
      {},
      pageField,
    );
    await fill(/^Title/, 'Pri');
    await fill(/^Title/, 'Prices');
    await userEvent.click(screen.getByLabelText('Our own agents'));
    expect(screen.getByText(/Each pipeline names its approvers/)).toBeVisible();
    expect(listOpenFolds()).toEqual([]);
    expect(screen.queryByText('Cluster')).toBeNull();
    await press('Review');
    await press('Create');
    expect(screen.getByText('team-prices')).toBeVisible();
    expect(screen.queryByText(/Approvers|CPU|No database/)).toBeNull();
    expect(created.mock.calls[0][0]).toMatchObject({
      ...PRICES,
      postgres: 'none',
      browserless: 'none',
      litellm: 'none',
      cpu: '16',
      basis: 'new',
    });
  });

  it('shows required values that the cluster has no default for @exhaustive', async () => {
    await renderTemplate('pipeline-environment', {
      clusters: [{ ...CLUSTER, sharedServices: [], newNamespaces: [] }],
      initial: { title: 'Prices' },
    });
    await waitFor(() =>
      expect(listOpenFolds()).toEqual(['Details', 'Services']),
    );
    expect(screen.getByLabelText(/^S3 endpoint URL/)).toBeVisible();
    expect(screen.getByLabelText(/^Database DSN/)).toBeVisible();
    await userEvent.click(screen.getByLabelText('Change a component'));
    expect(screen.queryByLabelText(/^Database DSN/)).toBeNull();
  });

  it('folds the Secrets and Git defaults of a change environment, and says who approves @exhaustive', async () => {
    const { created } = await renderTemplate('pipeline-environment', {
      initial: {
        ...PRICES,
        pipeline: 'change-component',
        allowedRepositories: 'https://git.example/acme',
      },
    });
    expect(await screen.findByText(/owner approves/)).toBeVisible();
    expect(await screen.findByText(/^Create these Secrets/)).not.toBeVisible();
    await press('Review');
    await press('Create');
    expect(screen.queryByText(/Commit|Git token|No model/)).toBeNull();
    expect(created.mock.calls[0][0]).toMatchObject({ maxDiffKib: 512 });
  });

  it('says which Secrets for reading conflict with a pipeline @exhaustive', async () => {
    const secretUses = [
      { secret: 'read', template: 'a', beforeGate: true },
      { secret: 'write', template: 'b', beforeGate: false },
    ];
    const answers = { ...PRICES, readSecrets: ['read'] };
    const detail = { form: { ...form, answers, secretUses }, checks: [] };
    await renderTemplate('pipeline-environment', {
      ...WITH_PRICES,
      answers: new Map([['/environments/embedded/team-prices', detail]]),
      initial: { ...PRICES, basis: form.basis, readSecrets: ['write'] },
    });
    await screen.findByText(/a still uses read.*b keeps write/);
    await waitFor(() => expect(listOpenFolds()).toContain('Secrets'));
  });

  it('asks what will run there, and remembers it after the review @exhaustive', async () => {
    await renderTemplate('pipeline-environment');
    await fill(/^Title/, 'Prices');
    const choice = screen.getByLabelText('Visual analysis');
    expect(choice).not.toBeChecked();
    expect(choice).toBeInvalid();
    await userEvent.click(choice);
    await press('Review');
    await screen.findByText('Create');
    await press('Back');
    expect(await screen.findByLabelText('Visual analysis')).toBeChecked();
  });

  it('opens a fold that has an error @exhaustive', async () => {
    await renderTemplate('pipeline-environment', {
      initial: { ...PRICES, cpu: 'many' },
    });
    await press('Review');
    await waitFor(() => expect(listOpenFolds()).toEqual(['Limits']));
  });

  it('does not turn into a change when a title leads to an existing name @exhaustive', async () => {
    await renderTemplate('pipeline-environment', WITH_PRICES);
    await fill(/^Title/, 'Prices');
    await screen.findByText(/already has this name/);
    await userEvent.click(screen.getByLabelText('Visual analysis'));
    await press('Review');
    await screen.findAllByText(/This name is taken/);
    expect(listOpenFolds()).toEqual(['Details']);
    expect(screen.getByText('New environment')).toBeVisible();
  });

  it('starts another environment after Start Over, instead of renaming the new one', async () => {
    const { created } = await renderTemplate('pipeline-environment', {
      ...WITH_PRICES,
      initial: { ...PRICES, basis: 'new' },
    });
    await screen.findByText(/already has this name/);
    expect(screen.getByText('New environment')).toBeVisible();
    await fill(/^Title/, 'Costs');
    await screen.findByText(/This name is available/);
    await press('Review');
    await press('Create');
    expect(created.mock.calls[0][0]).toMatchObject({
      namespace: 'team-costs',
      basis: 'new',
    });
    expect(listReviewRows()).toContain('OwnerThe Board');
    expect(listReviewRows().join()).not.toContain(owner);
  });

  it('names the pipelines that would lose the model, and the new owner by its title @exhaustive', async () => {
    const answers = { ...PRICES, owner: 'group:default/a', litellm: 'shared' };
    const detail = {
      form: { ...form, answers, modelUsers: ['refunds'] },
      checks: [],
    };
    await renderTemplate('pipeline-environment', {
      ...WITH_PRICES,
      answers: new Map([['/environments/embedded/team-prices', detail]]),
      initial: { ...PRICES, basis: form.basis, litellm: 'none' },
    });
    expect(
      await screen.findByText(/can’t run without one: refunds\./),
    ).toBeVisible();
    expect(await screen.findByText('The Board')).toBeVisible();
  });

  it('refuses a storage limit without a unit @exhaustive', async () => {
    await renderTemplate('pipeline-environment', {
      initial: { ...PRICES, storage: '50' },
    });
    await press('Review');
    await screen.findAllByText(/Enter a size with its unit/);
    expect(screen.queryByText('Create')).toBeNull();
  });

  it('keeps the fold of a taken name open until the next check has ended @exhaustive', async () => {
    await renderTemplate('pipeline-environment', WITH_PRICES);
    await fill(/^Title/, 'Prices');
    await screen.findByText(/already has this name/);
    await waitFor(() => expect(listOpenFolds()).toEqual(['Details']));
    await userEvent.paste(' 2');
    expect(await screen.findByText(/^Checking/)).toBeVisible();
    await screen.findByText(/This name is available/);
    await waitFor(() => expect(listOpenFolds()).toEqual([]));
  });

  it('says that it changes something, keeps the name, and asks about each loss @exhaustive', async () => {
    const { created } = await renderTemplate('pipeline-environment', {
      ...WITH_PRICES,
      initial: { ...PRICES, basis: form.basis, bucket: 'other' },
    });
    expect(screen.getByText('Change environment')).toBeVisible();
    await fill(/^Title/, 'Costs');
    const findConfirmation = () => screen.findByLabelText(/^I understand/);
    await userEvent.click(await findConfirmation());
    await press('Services');
    await fill(/^Bucket/, 'third');
    expect(await findConfirmation()).not.toBeChecked();
    await userEvent.click(await findConfirmation());
    await press('Review');
    await press('Create');
    expect(created.mock.calls[0][0]).toMatchObject({
      namespace: 'team-prices',
      basis: form.basis,
      summary: expect.arrayContaining(['Title: Prices → Costs']),
    });
  });
});

it('the launch template reviews titles @exhaustive', async () => {
  const pages = readPages('launch-workload').map((schema: object) => ({
    title: 'Page',
    schema,
  }));
  await renderForm(pages, {
    environments: [anEnvironment()],
    pipelines: [
      aPipeline({ parameters: [{ name: 'command', required: true }] }),
    ],
    initial: { owner, objective: 'Upgrade', parameters: { command: 'a\nb' } },
  });
  await screen.findByText(aPipeline().title);
  await press('Next');
  await screen.findByLabelText(/^Objective/);
  await press('Next');
  await press('Review');
  await screen.findByText('Create');
  await waitFor(() =>
    expect(listReviewRows()).toEqual(
      expect.arrayContaining([
        `Environment${anEnvironment().title}`,
        `Pipeline${aPipeline().title}`,
        'OwnerThe Board',
        'Parameterscommand: ab',
      ]),
    ),
  );
  expect(listReviewRows().join()).not.toContain('Parameters > ');
});

it('the pipeline template needs a title, an image and two commands', async () => {
  const { created } = await renderTemplate('new-pipeline', WITH_PRICES);
  await fill(/^Title/, '2 Refund agents');
  await fill(/^Image\W*$/, 'python:3');
  await fill(/^Command\W*$/, 'propose');
  await fill(/^Command after/, 'act');
  fireEvent.click(screen.getByText(/^Approvers:/));
  expect(screen.getByLabelText('Secret after the gate')).not.toBeVisible();
  await press('Review');
  await press('Create');
  expect(created.mock.calls[0][0]).toMatchObject({
    name: 'refund-agents',
    namespace: 'team-prices',
    propose: { image: 'python:3', command: 'propose', internet: false },
    act: { command: 'act', internet: true },
    mode: 'Manual',
    basis: 'new',
  });
});

describe('changing a pipeline', () => {
  const answers = {
    cluster: 'embedded',
    namespace: 'team-prices',
    name: 'refunds',
    title: 'Refunds',
    owner,
    propose: { image: 'python:3', command: 'propose' },
    act: { command: 'act' },
    approvers: ['group:default/risk'],
    requiredApprovals: 2,
    runUsd: 5,
  };
  const renderChange = (restrictions: object, changes = {}) =>
    renderTemplate('new-pipeline', {
      ...WITH_PRICES,
      answers: new Map([
        [
          '/pipelines/embedded/team-prices/refunds/form',
          { ...form, answers, ...restrictions },
        ],
      ]),
      initial: { ...answers, basis: form.basis, ...changes },
    });

  it('marks what needs a governor, and goes on once that is reverted @exhaustive', async () => {
    const { created } = await renderChange(
      {
        lockedFields: ['requiredApprovals', 'owner'],
        cappedFields: ['runUsd'],
      },
      { requiredApprovals: 1, runUsd: 6 },
    );
    await screen.findByText(/Enter at most 5/);
    await press('Review');
    await screen.findAllByText(/Revert them to continue/);
    expect(listOpenFolds()).toEqual(['Approval', 'Budget']);
    await fill(/^Required approvals/, '2');
    await fill(/^Cost limit/, '4');
    await press('Review');
    await press('Create');
    expect(created.mock.calls[0][0]).toMatchObject({ runUsd: 4 });
  });

  const dryRun = { name: 'dry_run', type: 'yesNo', text: 'true' };

  it('says how parameters change', async () => {
    const repo = { name: 'repo', type: 'text', text: 'acme/prod' };
    await renderChange(
      { answers: { ...answers, parameters: [repo, { ...dryRun, yes: true }] } },
      { parameters: [{ ...repo, name: 'repository' }, dryRun] },
    );
    const line = await screen.findByText('Parameter repo is removed');
    expect(line.parentElement).toHaveTextContent(
      'New parameter repository (text, default acme/prod)Default of dry_run: yes → no',
    );
    expect(line.parentElement).not.toHaveTextContent('Launch parameters');
  });

  it('reviews only the effective defaults if the pipeline is new', async () => {
    await renderTemplate('new-pipeline', {
      ...WITH_PRICES,
      initial: { ...answers, basis: 'new', parameters: [dryRun] },
    });
    await press('Review');
    await screen.findByText('New parameter dry_run (yes or no, default no)');
    expect(screen.getByText('Internet after gate')).toBeVisible();
    expect(screen.queryByText('Launch parameters')).toBeNull();
  });

  it('reviews titles, and the lines of a command', async () => {
    await renderTemplate('new-pipeline', {
      ...WITH_PRICES,
      initial: { ...answers, basis: 'new', act: { command: 'a &&\n  b' } },
    });
    await screen.findByText(anEnvironment().title);
    await press('Review');
    await screen.findByText('Create');
    expect(listReviewRows()).toEqual(
      expect.arrayContaining([
        'OwnerThe Board',
        `Environment${anEnvironment().title}`,
        'Commandpropose',
        'Runs after gatea &&\u00a0\u00a0b',
      ]),
    );
    expect(screen.getByText('b').closest('li')).not.toHaveTextContent('a');
    expect(listReviewRows().join()).not.toMatch(/board|team-prices/);
  });

  it('asks about Kubernetes’ replacements only for a command that has them', async () => {
    const act = { command: 'echo $(HOME)', expandVariables: true };
    const { created } = await renderChange(
      { answers: { ...answers, act } },
      { act },
    );
    await userEvent.click(await screen.findByLabelText(/^Let Kubernetes/));
    await screen.findByText(/^Let Kubernetes.*: /);
    await press('Review');
    await press('Create');
    expect(created.mock.calls[0][0].act.expandVariables).toBe(false);
  });

  it('stops an outsider', async () => {
    await renderChange({ locked: true });
    await screen.findByText(/You can’t change this/);
    await press('Review');
    await waitFor(() =>
      expect(
        screen.getAllByText(/You can’t change this/).length,
      ).toBeGreaterThan(1),
    );
    expect(screen.queryByText('Create')).toBeNull();
  });
});
