import { describeKubeEvent } from '../../argo/pods/describeKubeEvent';
import { redactText } from './redactText';

it.each([
  ['Step pay: No account 4711', 'Step pay: …'],
  [
    'Attempt 2: Step pay: a\nb. Step mail also failed',
    'Attempt 2: Step pay: …',
  ],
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
  expect(redactText(text, { values: true, logs: false }, '…')).toBe(shown);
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
  expect(redactText(text, { values: false, logs: true }, '…')).toBe(shown);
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
    expect(redactText(text, { values: true, logs: false }, '…')).not.toContain(
      '4711',
    );
  },
);
