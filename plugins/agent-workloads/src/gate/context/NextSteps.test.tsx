import { renderInTestApp } from '@backstage/test-utils';
import { fireEvent, screen } from '@testing-library/react';
import { NextSteps } from './NextSteps';

it("shows the exit handler's steps, and the rollback that a stop skips", async () => {
  const next = {
    afterApprove: [],
    afterReject: [],
    handlers: ['clean'],
    exitAfterApprove: [{ name: 'destroy', handler: 'clean' }],
    exitAfterReject: [{ name: 'alert', handler: 'clean', depends: 'a.Failed' }],
    rejectStopsRun: true,
    stopReason: 'A reason.',
    skippedRollback: ['undo'],
  };
  await renderInTestApp(<NextSteps next={next} hasQuestions={false} />);
  const [approve, reject] = screen.getAllByRole('group');
  expect(approve).toHaveTextContent(
    /^After ApproveIn the exit handler clean:destroy$/,
  );
  expect(reject).toHaveTextContent(
    /The run stops.*undo.*A reason.*alert depends on a.Failed/,
  );
});

it('shows what each released step receives, and claims nothing about the others', async () => {
  const image = `registry.example.com/${'a'.repeat(100)}:1.2.3`;
  const afterApprove = [
    {
      name: 'deploy',
      arguments: [
        { name: 'region', values: ['eu', 'us '], moreValues: 2, isOpen: true },
        { name: 'ticket', values: [], isOpen: true },
      ],
    },
    {
      name: 'migrate',
      steps: [
        { name: 'backup', arguments: [{ name: 'image', values: [image] }] },
      ],
      moreSteps: 4,
    },
    { name: 'later' },
  ];
  const next = {
    afterApprove,
    afterReject: [],
    handlers: [],
    rejectStopsRun: true,
  };
  await renderInTestApp(<NextSteps next={next} hasQuestions={false} />);
  const [deploy, migrate, backup, later] = screen.getAllByRole('listitem');
  expect(deploy).toHaveTextContent(
    'deploy region: eu, us<space> and 2 more and a value that isn’t known yetticket: not known yet',
  );
  expect(migrate).toHaveTextContent('4 more steps aren’t listed.');
  expect(backup).toHaveTextContent(/^backupimage: registry.*a…a+:1\.2\.3/);
  expect(later).toHaveTextContent(/^later$/);
  fireEvent.click(screen.getByRole('button', { name: 'Show all' }));
  expect(backup).toHaveTextContent(image);
});
