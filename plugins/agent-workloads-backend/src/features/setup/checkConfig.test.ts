import { checkApprovalFloor } from './checkConfig';

it('warns about a floor whose approvers the policy can skip', () => {
  expect(checkApprovalFloor({ requiredApprovals: 2 })).toMatchObject([
    { warning: true, what: expect.stringContaining('approvalFloor.mode') },
  ]);
  expect(checkApprovalFloor({ requiredApprovals: 2, mode: 'Manual' })).toEqual(
    [],
  );
});
