import { describeKubeEvent } from './describeKubeEvent';

it.each([
  [
    'Scheduled',
    'Successfully assigned team-a/run-1 to node-1',
    'The pod was scheduled on the node node-1',
  ],
  ['Pulling', 'Pulling image "a:1"', 'Pulling the image a:1'],
  [
    'Pulled',
    'Successfully pulled image "a:1" in 2.1s (2.1s including waiting). Image size: 9 bytes.',
    'The node has the image a:1',
  ],
  [
    'Pulled',
    'Container image "a:1" already present on machine',
    'The node has the image a:1',
  ],
  [
    'Created',
    'Created container: main',
    'The container main is ready to start',
  ],
  ['Started', 'Started container main', 'The container main started'],
  [
    'BackOff',
    'Back-off pulling image "a:1"',
    'The node waits before it pulls the image a:1 again',
  ],
  ['WorkflowRunning', 'Workflow Running', 'The run started'],
  ['WorkflowNodeSucceeded', 'Succeeded node run-1.a', 'The step completed'],
  ['Odd', 'something new', 'Odd: something new'],
  ['constructor', 'no word', 'constructor: no word'],
  ['Started', 'something new', 'Started: something new'],
])('says %s: %s in plain words', (reason, message, words) => {
  expect(describeKubeEvent({ metadata: {}, reason, message })).toBe(words);
});

it.each([
  [
    'WorkflowNodeFailed',
    'Failed node run-1.a: main: Error (exit code 1)',
    'The step failed: main: Error (exit code 1)',
  ],
  ['WorkflowNodeError', 'Error node run-1.a', 'The step failed'],
  ['WorkflowFailed', '', 'The run failed'],
  [
    'FailedMount',
    'MountVolume.SetUp failed for volume "key" : secret "key" not found',
    'The Secret key does not exist. Create it in the namespace, or correct its name',
  ],
])('explains the warning %s: %s', (reason, message, words) => {
  const event = { metadata: {}, type: 'Warning', reason, message };
  expect(describeKubeEvent(event)).toBe(words);
});
