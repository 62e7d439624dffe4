import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type ArtifactView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkload } from '../../../dev/examples';
import { RecordedPortal } from '../../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';
import { listDetailParameters, omitFailedChecks } from './boundEvidence';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const DIFF = [
  'diff --git a/.gitlab-ci.yml b/.gitlab-ci.yml\n--- a/.gitlab-ci.yml\n+++ b/.gitlab-ci.yml\n@@ -1 +1 @@\n-a\n+b\u202e\r\n',
  'diff --git a/menu b/menu\n--- a/menu\n+++ b/menu\n@@ -0,0 +1 @@\n+caf',
  new Uint8Array([0xe9, 0x0a]),
];

const aFile = (
  file: string,
  change: Partial<ArtifactView> = {},
): ArtifactView => ({
  nodeId: 'n',
  step: 'propose',
  artifact: 'evidence',
  contentType: 'text/plain',
  view: file.endsWith('.diff') ? 'diff' : 'text',
  file,
  ...change,
});
const approve = () => screen.findByRole('button', { name: /^Approve/ });
const mockFile = () =>
  jest
    .spyOn(RecordedPortal.prototype, 'readArtifact')
    .mockResolvedValue(new Blob(DIFF));

afterEach(() => jest.restoreAllMocks());

it.each([
  ['as the only file', 0],
  ['after many other files @exhaustive', 21],
])(
  'shows a diff without a click, and hides nothing in it, %s',
  async (_where, others) => {
    mockFile();
    const logs = Array.from({ length: others }, (_, n) => aFile(`${n}.txt`));
    const { container } = await renderPages(GATE, {
      artifacts: [...logs, aFile('change.diff')],
    });
    expect(await screen.findByText('2 files changed')).toBeVisible();
    expect(await screen.findByText('<U+202E><CR>')).toBeVisible();
    expect(await screen.findByText('<0xE9>')).toBeVisible();
    await waitFor(async () => expect(await approve()).toBeEnabled());
    await expectNoA11yProblems(container);

    await userEvent.click(screen.getByText('Collapse all'));
    expect(screen.getByText('<U+202E><CR>')).not.toBeVisible();
    await userEvent.click(
      screen.getByText('.gitlab-ci.yml', {
        selector: 'button:nth-child(2):last-child *',
      }),
    );
    expect(screen.getByText('<U+202E><CR>')).toBeVisible();
  },
);

it.each([
  [{ bytes: 9_000_000 }, /change.diff is larger than 8 MiB/],
  [
    { view: 'download', problem: 'Bad name' } as const,
    /change.diff didn’t load/,
  ],
])('allows no approval of a diff with %j', async (change, reason) => {
  mockFile();
  await renderPages(GATE, { artifacts: [aFile('change.diff', change)] });
  expect(await screen.findByText(reason)).toBeVisible();
  expect(await approve()).toBeDisabled();
  expect(screen.getByRole('button', { name: 'Send back' })).toBeEnabled();
});

it('allows no approval of a diff in UTF-16 without a mark', async () => {
  const bytes = Buffer.from('diff --git a/menu b/menu\n', 'utf16le');
  mockFile().mockResolvedValue(new Blob([Uint8Array.from(bytes)]));
  await renderPages(GATE, { artifacts: [aFile('change.diff')] });
  expect(
    await screen.findByText(/^change.diff can’t be shown.*Save it as UTF-8/),
  ).toBeVisible();
  expect(await screen.findByText(/change.diff didn’t load/)).toBeVisible();
  expect(await approve()).toBeDisabled();
});

it('says that a large diff is not handed back to the agent', async () => {
  mockFile();
  await renderPages(GATE, {
    artifacts: [aFile('change.diff', { bytes: 600_000 })],
  });
  expect(await screen.findByText(/the agent starts over/)).toBeVisible();
});

it.each([
  ['notes.txt', true],
  ['change.diff', false],
])('asks for %s with masked: %s', async (file, masked) => {
  const read = mockFile();
  await renderPages(GATE, { artifacts: [aFile(file)] });
  await waitFor(() => expect(read).toHaveBeenCalled());
  expect(read.mock.calls.map(([, options]) => options?.masked)).toEqual([
    masked,
  ]);
});

it('allows an approval only after the diff has loaded', async () => {
  mockFile().mockRejectedValueOnce(new ApiError(503, 'S3 is unavailable'));
  await renderPages(GATE, { artifacts: [aFile('change.diff')] });
  expect(await screen.findByText(/change.diff didn’t load/)).toBeVisible();
  expect(await approve()).toBeDisabled();
  const evidence = within(screen.getByRole('region', { name: 'Evidence' }));
  await userEvent.click(evidence.getByRole('button', { name: /again|retry/i }));
  await waitFor(async () => expect(await approve()).toBeEnabled());
});

it('allows no approval of a change whose files are not listed', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'listArtifacts')
    .mockRejectedValue(new ApiError(403, 'Not allowed'));
  await renderPages(GATE, {
    workloads: [aWorkload(Date.now(), { target: 'component:default/shop' })],
  });
  expect(await screen.findByText(/couldn’t be listed/)).toBeVisible();
  expect(screen.queryByLabelText(/seen this evidence elsewhere/)).toBeNull();
  expect(await approve()).toBeDisabled();
});

it('sends comments on lines back, with their file and line', async () => {
  mockFile();
  const { api } = await renderPages(GATE, {
    artifacts: [aFile('change.diff')],
  });
  const [removed, added] = await screen.findAllByTitle('Comment on this line');
  await userEvent.click(removed as HTMLElement);
  await userEvent.keyboard('Keep it{Enter}');
  await userEvent.click(added as HTMLElement);
  await userEvent.keyboard('Why?');
  await userEvent.click(screen.getByRole('button', { name: 'Send back' }));
  await waitFor(() =>
    expect(api.sent('/decisions')).toMatchObject([
      {
        comment:
          '.gitlab-ci.yml:1 (removed line): Keep it\n.gitlab-ci.yml:1: Why?',
      },
    ]),
  );
});

it('shows the changes since the last approval first, and takes comments only on the full diff', async () => {
  mockFile();
  await renderPages(GATE, {
    artifacts: [
      aFile('change.diff'),
      aFile('since-approval.patch', { view: 'diff' }),
    ],
  });
  await waitFor(() => expect(screen.getAllByText('<0xE9>')).toHaveLength(2));
  expect(screen.getByRole('region', { name: 'Evidence' })).toHaveTextContent(
    /Changes since the last approval.*since-approval.patch.*Full diff to approve.*change.diff/,
  );
  expect(screen.getAllByTitle('Comment on this line')).toHaveLength(3);
  await waitFor(async () => expect(await approve()).toBeEnabled());
});

it('leaves a failed check to the banner', () => {
  const message = 'The check failed with exit code 1.';
  const action = {
    parameters: { title: 'The check', check: 'failed with exit code 1' },
    evidence: { file: 'change.diff', sha256: '', failedCheck: { message } },
  };
  expect(omitFailedChecks(`1 file. ${message} More.`, [action])).toBe(
    '1 file. More.',
  );
  expect(listDetailParameters(action)).toEqual(['check']);
});

it('warns of what may go wrong after the approval', async () => {
  mockFile();
  const warnings = ['The merge may be blocked.'];
  const evidence = { file: 'change.diff', sha256: '', warnings };
  await renderPages(GATE, {
    artifacts: [aFile('change.diff')],
    proposal: { actions: [{ id: 'push', title: 'Push', evidence }] },
  });
  expect(await screen.findByText('The merge may be blocked.')).toBeVisible();
});
