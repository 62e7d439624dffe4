import { describeKubeEvent } from '../../argo/pods/describeKubeEvent';
import { recognizeMessage, redactText, type Disclosure } from './redactText';
import { joinMessages, plain, quote } from './RunMessage';

const NO_LOGS = { values: true, logs: false };
const NO_VALUES = { values: false, logs: true };

const redact = (text: string, disclosure: Disclosure) =>
  redactText(recognizeMessage(text), disclosure, '…');

it.each([
  ['Step pay: No account 4711', 'Step pay: …'],
  ['Step pay: a\nb. Step mail also failed', 'Step pay: …'],
  [
    'Step pay failed once and is tried again: 4711',
    'Step pay failed once and is tried again: …',
  ],
  ['main: Error (exit code 1): 4711', 'main: Error (exit code 1): …'],
  ['Step bye (exit handler): 4711', 'Step bye (exit handler): …'],
  ['The step failed: 4711', 'The step failed: …'],
  ['Step pay can’t start: No such image', undefined],
  ['The gate was rejected by user:default/ada: Too early', undefined],
])('hides the log in %j', (text, shown = text) => {
  expect(redact(text, NO_LOGS)).toBe(shown);
});

it.each([
  ['Step pay(0:acme: 4711): No account', 'Step pay(0:***): …'],
  [
    'The gate was answered by user:default/ada: id=4711',
    'The gate was answered by user:default/ada: …',
  ],
  ["when ''4711' == 'eu'' evaluated false", 'when: …'],
  ['Waiting for shop/Mutex/pay-4711 lock. Lock status: 0/1', 'Waiting for: …'],
  ['eu / pay: 2 of 12 failed', undefined],
  ['pay: 2 of 12 failed. Step undo: 4711', 'pay: 2 of 12 failed. Step undo: …'],
  ['Step pay: 4711 of 4712 failed', 'Step pay: …'],
  ['"4711" is invalid', '…'],
  ["Gate ok can't be approved, because it's too late", undefined],
])('hides the values in %j', (text, shown = text) => {
  expect(redact(text, NO_VALUES)).toBe(shown);
});

it.each([
  'deploy failed: LOG LINE',
  'deploy failed with LOG LINE',
  'deploy failed. LOG LINE',
  'Step deploy said LOG LINE',
  'The run failed with LOG LINE',
  'LOG LINE',
])('hides all of %j, whose form is unknown', text => {
  expect(redact(text, NO_LOGS)).toBe('…');
  expect(redact(text, NO_VALUES)).toBe('…');
  expect(redact(text, { values: true, logs: true })).toBe(text);
});

it('shows joined sentences up to the first quotation that has to be hidden', () => {
  const stopped = plain('Stopped by ada.');
  const blocked = quote('a is stuck', 'Value', 'VALUE');
  const failed = quote('b broke', 'Log', 'LOG');
  const show = (...rest: Array<typeof failed>) =>
    [NO_LOGS, NO_VALUES].map(disclosure =>
      redactText(joinMessages(stopped, ...rest), disclosure, '…'),
    );
  const hidden = 'Stopped by ada. a is stuck: …';
  expect(show(blocked, plain('Fix it'))).toEqual([
    'Stopped by ada. a is stuck: VALUE. Fix it',
    hidden,
  ]);
  expect(show(blocked, failed)).toEqual([hidden, hidden]);
  expect(show(failed, blocked)).toEqual(
    Array(2).fill('Stopped by ada. b broke: …'),
  );
});

it.each(['WorkflowFailed', 'WorkflowNodeFailed', 'WorkflowNodeError'])(
  'hides the log in our text for the event %s',
  reason => {
    const message = 'Failed node run.pay: No account 4711';
    const text = describeKubeEvent({
      metadata: {},
      reason,
      message,
    });
    expect(text).not.toContain(reason);
    expect(text).toContain('4711');
    expect(redact(text, NO_LOGS)).toMatch(/^The (run|step) failed: …$/);
  },
);
