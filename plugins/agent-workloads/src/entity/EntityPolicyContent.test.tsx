import type { Entity } from '@backstage/catalog-model';
import { EntityProvider } from '@backstage/plugin-catalog-react';
import { EditorView } from '@codemirror/view';
import { act, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { TeamRule } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ADAM, anOffer, aPipeline, aTrial } from '../../dev/examples';
import type { Changes, RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import type { Rule } from '../policies/formatRules';
import { EntityPolicyContent } from './EntityPolicyContent';

const PIPELINE: Entity = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Resource',
  metadata: {
    name: 'refunds',
    annotations: {
      'agent-workloads.io/cluster': 'embedded',
      'agent-workloads.io/namespace': 'agent-workloads-demo',
      'agent-workloads.io/pipeline': 'refunds',
    },
  },
  spec: { type: 'agent-pipeline' },
};
const SAVED = { text: 'package own\n\nlimit := 1\n', tests: 'package t\n' };

const euros = (value: string) => [{ value, currency: 'EUR' }];
const PAST_GATE = {
  workload: 'refunds-7',
  attempt: 1,
  nodeId: 'gate-1',
  at: '2026-12-01T12:00:00Z',
};
const ACTION = { workflowUid: 'run', nodeId: 'gate-1', actionId: 'r0' };
const TEAM_RULE: TeamRule = {
  name: 'small',
  title: 'Small refunds pass alone.',
  state: 'counts',
  until: '2027-03-26',
  amountPerDay: euros('300'),
  people: [ADAM],
  week: { actions: 4, sums: euros('137.5') },
  examples: [PAST_GATE],
  gates: [],
};

const open = (options: Changes = {}) =>
  renderPages('', {
    ...options,
    pages: (
      <EntityProvider entity={PIPELINE}>
        <EntityPolicyContent />
      </EntityProvider>
    ),
  });

const editor = (name = 'Policy of this pipeline') =>
  screen.findByRole('textbox', { name }, { timeout: 10_000 });

/** jsdom can't type into the editor, because it has no layout. */
async function write(text: string, name?: string) {
  const view = EditorView.findFromDOM(await editor(name));
  act(() =>
    view?.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: text },
    }),
  );
}
async function changeElsewhere(api: RecordedPortal) {
  const pipeline = {
    cluster: 'embedded',
    namespace: 'agent-workloads-demo',
    name: 'refunds',
  };
  const { version } = await api.getPolicy(pipeline);
  const theirs = { text: 'package theirs\n', tests: '', version };
  await api.putPolicy(pipeline, theirs);
}
const click = (name: string) =>
  userEvent.click(screen.getByRole('button', { name }));

describe('the policy of a pipeline', () => {
  // jsdom has no layout.
  beforeAll(() => Object.assign(Range.prototype, { getClientRects: () => [] }));

  it('starts with an example that people can save', async () => {
    const { api, container } = await open();
    expect(await screen.findByText('No policy of its own')).toBeVisible();
    await click('Amount limit');
    expect(await editor()).toHaveTextContent('limit := 100');
    expect(await editor('Tests')).toHaveTextContent(
      'test_a_small_amount_passes',
    );
    await expectNoA11yProblems(container);
    await click('Save');
    expect(
      await screen.findByText('Saved. Waiting and new gates use this policy.'),
    ).toBeVisible();
    expect(api.sent('/policy')).toMatchObject([
      { text: expect.stringContaining('limit := 100') },
    ]);
    expect(screen.getByText('Revision sha256:1')).toBeVisible();
  });

  it('shows the warnings about the saved policy, and those of a trial', async () => {
    await open({
      policy: { ...SAVED, warnings: ['The rule deny has no effect.'] },
      trial: aTrial({ warnings: ['The field control has no effect.'] }),
    });
    expect(await screen.findByText(/rule deny has no effect/)).toBeVisible();
    await click('Try');
    expect(await screen.findByText(/control has no effect/)).toBeVisible();
  });

  it('judges a proposal that people paste', async () => {
    const { api } = await open({
      policy: SAVED,
      trial: aTrial({
        proposed: {
          verdict: 'review',
          actionVerdicts: 'aar',
          reasons: [{ code: 'amount', message: 'The amount is above 1.' }],
          notes: ["actions[0].schema: people can't edit iban"],
        },
      }),
    });
    await editor();
    await userEvent.click(screen.getByRole('textbox', { name: /A proposal/ }));
    await userEvent.paste('{"actions": []}');
    await click('Try');
    expect(
      await screen.findByText(
        'Actions: 2 allowed, 1 for approval, 0 rejected.',
      ),
    ).toBeVisible();
    expect(screen.getByText('The amount is above 1.')).toBeVisible();
    expect(screen.getByText(/people can't edit iban/)).toBeVisible();
    expect(api.sent('/trials')).toMatchObject([
      { proposal: '{"actions": []}' },
    ]);
  });

  it('names the past gates that it would change, and says why', async () => {
    const none = { Approved: 0, Rejected: 0, TimedOut: 0 };
    await open({
      policy: SAVED,
      trial: aTrial({
        past: {
          gates: 4,
          automatic: 0,
          verdicts: {
            allow: none,
            review: { ...none, Approved: 3 },
            deny: { ...none, Approved: 1 },
          },
          changed: [
            {
              workload: 'refunds-7',
              attempt: 2,
              nodeId: 'gate-1',
              at: '2026-12-01T12:00:00Z',
              outcome: 'Approved',
              verdict: 'deny',
              reasons: ['The amount is above 1.'],
            },
          ],
        },
      }),
    });
    await editor();
    await click('Try');
    const gates = await screen.findByRole('list', {
      name: 'These gates would end differently:',
    });
    expect(gates).toHaveTextContent('The amount is above 1.');
    expect(screen.getByRole('link', { name: 'refunds-7' })).toHaveAttribute(
      'href',
      '/agent-workloads/embedded/agent-workloads-demo/refunds-7/gate?attempt=2&gate=gate-1',
    );
  });

  it('moves the cursor to an error', async () => {
    await open({
      policy: SAVED,
      trial: {
        tests: [],
        problem: 'refunds.rego, line 3, column 7: expecting a value',
      },
    });
    const text = await editor();
    await click('Try');
    expect(await screen.findByText(/expecting a value/)).toBeVisible();
    await click('Go to line 3');
    const view = EditorView.findFromDOM(text);
    expect(view?.state.selection.main.head).toBe(
      SAVED.text.indexOf('limit') + 6,
    );
  });

  it('names the tests that fail', async () => {
    await open({
      policy: SAVED,
      trial: { tests: [{ name: 'test_large', passed: false }] },
    });
    await editor();
    await click('Try');
    expect(await screen.findByText('test_large')).toBeVisible();
  });

  it('keeps the text when somebody else was faster', async () => {
    const { api } = await open({ policy: SAVED });
    await write('package mine\n');
    await changeElsewhere(api);
    await click('Save');
    expect(
      await screen.findByText(/Someone else changed this policy/),
    ).toBeVisible();
    expect(await editor()).toHaveTextContent('package mine');
    await click('Save');
    await screen.findByText('Saved. Waiting and new gates use this policy.');
    expect(api.sent('/policy').at(-1)).toMatchObject({
      text: 'package mine\n',
    });
  });

  it('shows the text of somebody who was faster', async () => {
    const { api } = await open({ policy: SAVED });
    await write('package mine\n');
    await changeElsewhere(api);
    await click('Save');
    await userEvent.click(
      await screen.findByRole('button', { name: 'Show their version' }),
    );
    const text = await editor();
    await waitFor(() => expect(text).toHaveTextContent('package theirs'));
    expect(screen.getByRole('button', { name: 'Save' })).toBeDisabled();
  });

  it('stays open while somebody replaces a text that is not saved', async () => {
    await open();
    await screen.findByText('No policy of its own');
    await click('Amount limit');
    await write('', 'Tests');
    await write('');
    await write('package own');
    expect(await editor()).toHaveTextContent('package own');
  });

  it('can be removed, and loaded again', async () => {
    await open({ policy: SAVED });
    await write('package first\n');
    await click('Save');
    await screen.findByText('Saved. Waiting and new gates use this policy.');
    await write('');
    await write('', 'Tests');
    await click('Save');
    expect(await screen.findByText(/No policy of its own/)).toBeVisible();
    await click('Load this version');
    expect(await editor()).toHaveTextContent('package first');
    expect(await editor('Tests')).toHaveTextContent('package t');
  });

  it('keeps its tests when it loads a version whose tests are unknown', async () => {
    const at = '2026-12-01T12:00:00Z';
    const changes = [
      { at, author: ADAM, revision: 'r', policy: 'package old' },
    ];
    await open({ policy: { ...SAVED, changes } });
    await editor();
    await click('Load this version');
    expect(await editor()).toHaveTextContent('package old');
    expect(await editor('Tests')).toHaveTextContent('package t');
  });

  it('says why the portal refuses a text, until the text changes', async () => {
    const { api } = await open({ policy: SAVED });
    await write('package');
    jest
      .spyOn(api, 'putPolicy')
      .mockRejectedValue(
        new Error('refunds.rego, line 1, column 8: expecting name'),
      );
    await click('Save');
    expect(await screen.findByText(/expecting name/)).toBeVisible();
    await write('package own');
    expect(screen.queryByText(/expecting name/)).toBeNull();
  });

  it('says the rules in words, also to people who only read', async () => {
    const { container } = await open({
      policy: { mayEdit: false },
      rules: {
        rules: [
          {
            source: 'platform',
            codes: ['a'],
            title: 'Be sure.',
            mayOverrule: true,
          },
          {
            source: 'pipeline',
            codes: ['b'],
            message: 'Too much.',
            wouldPass: '5 EUR',
            mayOverrule: false,
          },
        ],
        frame: {
          amountPerDay: euros('500'),
          today: { actions: 1, sums: euros('12') },
        },
        teamRules: [TEAM_RULE],
      },
    });
    expect(
      (await screen.findByText('Be sure.')).closest('li'),
    ).toHaveTextContent('Can be overridden');
    const rules = screen.getByRole('region', { name: 'Rules' });
    expect(rules).toHaveTextContent('Too much. Allowed with: 5 EUR');
    expect(rules).toHaveTextContent(
      'up to 500.00 EUR a day. They approved today: 1 action, 12.00 EUR.',
    );
    expect(rules).toHaveTextContent(
      'Up to 300.00 EUR a day. Valid through March 26, 2027.',
    );
    expect(rules).toHaveTextContent('last 7 days: 4 actions, 137.50 EUR.');
    expect(screen.queryByRole('button', { name: 'Remove' })).toBeNull();
    await expectNoA11yProblems(container);
  });

  it('groups the rules by verdict with the pipeline’s threshold, and folds the Rego and what can’t apply', async () => {
    const rule = (code: string, verdict: Rule['verdict'], title: string) => ({
      source: 'platform' as const,
      codes: [code],
      verdict,
      title,
      mayOverrule: false,
    });
    await open({
      policy: SAVED,
      pipelines: [aPipeline({ name: 'refunds', parameters: [] })],
      rules: {
        teamRules: [TEAM_RULE],
        rules: [
          rule('own', undefined, 'Something else'),
          rule('too-large', 'deny', 'Reject large refunds'),
          rule('pages-hopeless', 'deny', 'Reject if pages failed'),
          rule('confidence-low', 'review', 'Ask below the threshold'),
          rule('nothing-proposed', 'allow', 'Approve nothing'),
        ],
      },
    });
    await userEvent.click(await screen.findByText('1 platform rule'));
    await screen.findByText('Ask below the threshold of 95%');
    const rules = within(screen.getByRole('region', { name: 'Rules' }));
    expect(
      rules.getAllByRole('heading', { level: 3 }).map(h => h.textContent),
    ).toEqual([
      'Auto-approval rules',
      'Auto-approved',
      'Needs approval',
      'Rejected',
      'Other rules',
    ]);
    expect(await editor()).not.toBeVisible();
    expect(rules.queryByText('Reject if pages failed')).toBeNull();
    await userEvent.click(rules.getByText(/^1 rule that rarely/));
    expect(await rules.findByText('Reject if pages failed')).toBeVisible();
  });

  it('removes a team rule, but not over a draft', async () => {
    const { api } = await open({
      policy: SAVED,
      rules: { teamRules: [TEAM_RULE] },
      suggestions: { kinds: [{ kind: 'refund', decided: 9, action: ACTION }] },
    });
    await write('package mine\n');
    expect(
      await screen.findByRole('button', { name: 'Review suggested rule' }),
    ).toBeDisabled();
    expect(
      await screen.findByRole('button', { name: 'Remove' }),
    ).toBeDisabled();
    await click('Discard my changes');
    await click('Remove');
    await screen.findByText(
      'You removed the rule “Small refunds pass alone.”.',
    );
    expect(api.sent('/changes')).toEqual([{ rule: 'small', change: 'remove' }]);
    const text = await editor();
    await waitFor(() => expect(text).toHaveTextContent('# remove small'));
    expect(screen.queryByText('Small refunds pass alone.')).toBeNull();
    // It has the new version, so this is no conflict.
    await write('package mine\n');
    await click('Save');
    await screen.findByText('Saved. Waiting and new gates use this policy.');
  });

  it('shows spot checks, resumes a paused rule and keeps an old one', async () => {
    const examples = [{ ...PAST_GATE, workload: 'checked-3' }];
    const spotChecks = {
      acceptedRate: 3 / 97,
      gates: 12,
      actions: 14,
      rejected: 4,
      examples,
    };
    const { api } = await open({
      policy: SAVED,
      rules: {
        teamRules: [
          { ...TEAM_RULE, state: 'paused', spotChecks },
          { ...TEAM_RULE, name: 'old', title: 'Old', needsReview: true },
        ],
      },
    });
    expect((await screen.findByText('Paused')).closest('li')).toHaveTextContent(
      'Last 12 spot checks: people rejected 4 of 14 actions. Accepted rate: 3.1%.checked-3',
    );
    expect(screen.getByText('Old').closest('li')).toHaveTextContent(
      /may approve more than people did.*It has no spot checks/,
    );
    expect(screen.getByText(/their daily limits add up/)).toBeVisible();
    await click('Resume');
    await screen.findByText(
      'You resumed the rule “Small refunds pass alone.”.',
    );
    await click('Keep');
    await screen.findByText('You kept the rule “Old”.');
    expect(api.sent('/changes')).toEqual([
      { rule: 'small', change: 'resume' },
      { rule: 'old', change: 'keep' },
    ]);
  });

  it('says why no rule is suggested, and shows the policy after adding a suggested one', async () => {
    const kinds = [
      { kind: 'refund', decided: 97, action: ACTION },
      { kind: 'shell', decided: 4, reason: 'Too few were approved.' },
    ];
    const { api } = await open({
      offer: anOffer(),
      suggestions: { kinds },
    });
    await screen.findByText(/Too few were approved/);
    await click('Review suggested rule');
    await changeElsewhere(api);
    await userEvent.click(await screen.findByText('Add auto-approval rule'));
    await screen.findByText('You added a rule for “refund”.');
    expect(api.sent('/rules')).toMatchObject([
      { ...ACTION, choices: { suggested: true } },
    ]);
    expect(api.sent('/changes')).toEqual([]);
    const text = await editor();
    await waitFor(() => expect(text).toHaveTextContent('package theirs'));
  });

  it('saves the same text, so that a rule of an unknown author counts', async () => {
    await open({
      policy: SAVED,
      rules: { teamRules: [{ ...TEAM_RULE, state: 'unknownAuthor' }] },
    });
    await screen.findByText('Not active yet');
    await click('Save');
    expect(await screen.findByText('Active')).toBeVisible();
    expect(screen.getByRole('button', { name: 'Save' })).toBeDisabled();
  });

  it('says once and without a click which gates would still wait', async () => {
    const none = { Approved: 0, Rejected: 0, TimedOut: 0 };
    const verdicts = {
      allow: { ...none, Approved: 1 },
      review: { ...none, Approved: 3 },
      deny: none,
    };
    const waiting = [
      {
        code: 'a',
        message: 'Be sure.',
        source: 'platform' as const,
        count: 3,
        gates: [PAST_GATE],
      },
    ];
    const { api } = await open({
      policy: SAVED,
      trial: aTrial({
        past: { gates: 4, automatic: 0, verdicts, changed: [], waiting },
      }),
    });
    await write('package first\n');
    await write('package second\n');
    const name = /^3 of the last 4 gates would need approval/;
    expect(
      await screen.findByRole('list', { name }, { timeout: 5_000 }),
    ).toHaveTextContent(
      'Be sure.Platform rule · Triggered at 3 gates.refunds-7',
    );
    expect(api.sent('/trials').at(-1)).toMatchObject({
      text: 'package second\n',
    });
    await click('Try');
    await screen.findByText('Past gates');
    expect(screen.getAllByText('Be sure.')).toHaveLength(1);
  });

  it('is only text for people who may not change it', async () => {
    const editRefusal = 'Only governors can change it';
    await open({ policy: { ...SAVED, mayEdit: false, editRefusal } });
    expect(await editor()).toHaveAttribute('aria-readonly', 'true');
    await userEvent.click(screen.getByText('Policy of this pipeline'));
    expect(screen.getByText(/Only governors can change it/)).toBeVisible();
    expect(screen.queryByRole('button', { name: 'Save' })).toBeNull();
  });
});

it('gives back a text that is not saved, and says if the policy has changed since', async () => {
  await open();
  await userEvent.click(
    await screen.findByRole('button', { name: 'Amount limit' }),
  );
  await write('package mine\n');
  await waitFor(() =>
    expect(JSON.stringify(localStorage)).toContain('package mine'),
  );
  cleanup();
  const [name = ''] = Object.keys(localStorage).filter(key =>
    key.includes('.policy/'),
  );
  const kept = JSON.parse(localStorage.getItem(name) ?? '');
  localStorage.setItem(name, JSON.stringify({ ...kept, version: 'older' }));
  await open();
  expect(await editor()).toHaveTextContent('package mine');
  expect(
    screen.getByText(/someone has changed the policy since/),
  ).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Save' }));
  expect(await screen.findByText(/your version wasn’t saved/)).toBeVisible();
  await userEvent.click(
    screen.getByRole('button', { name: 'Show the saved policy' }),
  );
  await waitFor(() => expect(localStorage.getItem(name)).toBeNull());
});

describe('a policy from before the upgrade', () => {
  const error = { line: 3, message: 'Line 3 is invalid.', isError: true };
  const WHY = /written before OPA became the policy engine/;
  const CONFIRM = { name: 'Confirm this policy' };

  it('says why it is held, and lets an administrator confirm it', async () => {
    await open({
      policy: {
        ...SAVED,
        mayEdit: true,
        upgradeReview: { findings: [] },
      },
    });
    expect(await screen.findByText(WHY)).toHaveTextContent('Then confirm it');
    await userEvent.click(screen.getByRole('button', CONFIRM));
    expect(await screen.findByText(/^Confirmed\./)).toBeInTheDocument();
    expect(screen.queryByText(WHY)).not.toBeInTheDocument();
  });

  it.each([
    [
      'that does not compile',
      true,
      true,
      /Line 3 is invalid.*Correct the policy below, and save/,
    ],
    ['without the permission', false, false, /Only governors can change it/],
  ])(
    'offers no confirmation for one %s',
    async (_, mayEdit, isError, advice) => {
      const upgradeReview = { findings: isError ? [error] : [] };
      const editRefusal = mayEdit ? undefined : 'Only governors can change it';
      await open({ policy: { ...SAVED, mayEdit, editRefusal, upgradeReview } });
      expect(
        (await screen.findByText(WHY)).closest('[role=alert]'),
      ).toHaveTextContent(advice);
      expect(screen.queryByRole('button', CONFIRM)).not.toBeInTheDocument();
    },
  );
});

it.each([
  [[], /To limit other auto-approvals/],
  [
    [{ amountPerDay: euros('5000') }],
    /together are limited to 5,000.00 EUR a day/,
  ],
])(
  "shows the day's total of all auto-approvals, with the limits %j",
  async (limits, text) => {
    const today = { actions: 30, sums: euros('2970') };
    await open({
      policy: SAVED,
      rules: {
        teamRules: [TEAM_RULE],
        autoApprovals: { today, limits, withoutAmount: 3 },
      },
    });
    expect(await screen.findByText(text)).toHaveTextContent(
      '30 actions, 2,970.00 EUR',
    );
    expect(
      screen.getByText(/3 auto-approved actions had no amount/),
    ).toBeVisible();
  },
);
