import { describeWait } from './describeWait';

const LINK = '[Open the gate](/agent-workloads/prod/asks/a-1/gate?attempt=1)';
const WAITS = `This task waits for 1 approval. ${LINK}. After the decision, [select Retry](/retry)`;

const withGate = (gate: object) => ({
  getWorkload: jest.fn().mockResolvedValue({ gateHistory: [gate] }),
});

it('says what a waiting request needs', async () => {
  const api = withGate({ state: 'Waiting' });
  expect(await describeWait(api, WAITS)).toEqual({
    title: 'People decide',
    content: `This task waits for 1 approval. ${LINK}. After the decision, select Retry here.`,
  });
  expect(api.getWorkload).toHaveBeenCalledWith(
    { cluster: 'prod', namespace: 'asks', name: 'a-1' },
    { attempt: 1 },
  );
});

it.each([
  [{ state: 'Approved' }, 'The request was approved', 'To continue'],
  [{ state: 'Rejected' }, 'The request was rejected', 'Start Over'],
  [
    { state: 'Approved', standing: 'Revoked' },
    'The approval was revoked',
    'Start Over',
  ],
])('no longer says that it waits after %j', async (gate, title, next) => {
  const shown = await describeWait(withGate(gate), WAITS);
  expect(shown).toEqual({ title, content: expect.stringContaining(next) });
  expect(shown.content).not.toContain('waits');
});

it('keeps the reason why an approved task is held', async () => {
  const held = `This task is held. Emergency stop. ${LINK}`;
  const { content } = await describeWait(withGate({ state: 'Approved' }), held);
  expect(content).toBe(`${held}.`);
});

it("says so if the request can't be read", async () => {
  const api = { getWorkload: jest.fn().mockRejectedValue(new Error('Down')) };
  const { title } = await describeWait(api, WAITS);
  expect(title).toBe('The request can’t be read');
});
