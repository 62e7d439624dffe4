import { draftName, findDraft, keepDraft, readDraft } from './keptDrafts';
import { keepText } from '../../shared/keptTexts';
import { draftOf } from './selection';

const nameOf = (uid: number) =>
  draftName(
    'user:default/adam',
    { uid: `${uid}` },
    { workflowUid: 'a', nodeId: 'b' },
  );
const keep = (uid: number) => keepDraft(nameOf(uid), draftOf());

afterEach(() => jest.useRealTimers());

it('keeps only the newest drafts', () => {
  jest.useFakeTimers();
  const uids = Array.from({ length: 40 }, (_, place) => place);
  for (const uid of uids) {
    jest.setSystemTime(uid * 1000);
    keep(uid);
  }
  const kept = uids.filter(uid => findDraft(nameOf(uid)));
  expect(kept).toEqual(uids.slice(10));
});

it('forgets drafts after two weeks', () => {
  jest.useFakeTimers({ now: Date.parse('2026-12-01T12:00:00Z') });
  keep(1);
  jest.setSystemTime(Date.parse('2026-12-15T11:00:00Z'));
  keep(2);
  expect(findDraft(nameOf(1))?.at).toBe('2026-12-01T12:00:00.000Z');
  jest.setSystemTime(Date.parse('2026-12-15T13:00:00Z'));
  keep(2);
  expect(findDraft(nameOf(1))).toBeUndefined();
});

it.each([undefined, '', 'null', '[]', '{"at":"x"}', '{"at":0,"excluded":5}'])(
  'does not read %j',
  text => {
    expect(readDraft(text)).toBeUndefined();
    keepText(nameOf(1), text);
    expect(findDraft(nameOf(1))).toBeUndefined();
  },
);
