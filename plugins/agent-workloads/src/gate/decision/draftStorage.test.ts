import { getDraftKey, findDraft, saveDraft, parseDraft } from './draftStorage';
import { setStoredItem } from '../../shared/browserStorage';
import { toDraft } from './selection';

const getKey = (uid: number) =>
  getDraftKey(
    'user:default/adam',
    { uid: `${uid}` },
    { workflowUid: 'a', nodeId: 'b' },
  );
const save = (uid: number) => saveDraft(getKey(uid), toDraft());

afterEach(() => jest.useRealTimers());

it('keeps only the newest drafts', () => {
  jest.useFakeTimers();
  const uids = Array.from({ length: 40 }, (_, place) => place);
  for (const uid of uids) {
    jest.setSystemTime(uid * 1000);
    save(uid);
  }
  const kept = uids.filter(uid => findDraft(getKey(uid)));
  expect(kept).toEqual(uids.slice(10));
});

it('forgets drafts after two weeks', () => {
  jest.useFakeTimers({ now: Date.parse('2026-12-01T12:00:00Z') });
  save(1);
  jest.setSystemTime(Date.parse('2026-12-15T11:00:00Z'));
  save(2);
  expect(findDraft(getKey(1))?.at).toBe('2026-12-01T12:00:00.000Z');
  jest.setSystemTime(Date.parse('2026-12-15T13:00:00Z'));
  save(2);
  expect(findDraft(getKey(1))).toBeUndefined();
});

it.each([undefined, '', 'null', '[]', '{"at":"x"}', '{"at":0,"excluded":5}'])(
  'does not read %j',
  text => {
    expect(parseDraft(text)).toBeUndefined();
    setStoredItem(getKey(1), text);
    expect(findDraft(getKey(1))).toBeUndefined();
  },
);
