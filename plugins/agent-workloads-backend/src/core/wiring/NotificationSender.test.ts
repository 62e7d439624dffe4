import { NotificationSender } from './NotificationSender';

it('spells out direction overrides', async () => {
  const send = jest.fn();
  await new NotificationSender({ send }).send({
    to: 'user:default/ada',
    topic: 'gate-waiting',
    title: 'Open \u202egnp',
    description: 'From \u2067Sam\u2069',
  });
  expect(send.mock.calls[0][0].payload).toMatchObject({
    title: 'Open ‹U+202E›gnp',
    description: 'From ‹U+2067›Sam‹U+2069›',
  });
});
