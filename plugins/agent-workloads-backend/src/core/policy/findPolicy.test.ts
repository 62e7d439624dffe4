import { decodePolicyFiles } from '../kube/decodePolicyFiles';
import { findPolicy } from './findPolicy';

const bytes = (text: string, encoding: BufferEncoding) =>
  Buffer.from(text, encoding).toString('base64');
const limit = '# Größe der Zahlung\npackage agent_workloads.gate';

it('reads a policy that an editor saved as UTF-16 with a mark', () => {
  const base64 = bytes(`\ufeff${limit}`, 'utf16le');
  const files = decodePolicyFiles({ binaryData: { 'pay.rego': base64 } });
  expect(findPolicy(files, 'pay')).toMatchObject({
    text: expect.stringContaining(limit),
  });
});

it.each(['latin1', 'utf16le'] as const)(
  'names a policy in %s without a mark, instead of ignoring it',
  encoding => {
    const binaryData = { 'pay.rego': bytes(limit, encoding) };
    expect(findPolicy(decodePolicyFiles({ binaryData }), 'pay')).toEqual({
      problem: "Can't read pay.rego: it is not UTF-8. Save it as UTF-8",
    });
  },
);

it.each(['pay.rego.txt', 'Pay.rego', 'PAY.REGO', 'pay.rego '])(
  'names a policy whose file has the name %j',
  name => {
    const files = decodePolicyFiles({ data: { [name]: limit } });
    expect(findPolicy(files, 'pay')).toMatchObject({
      problem: expect.stringContaining(`the policy ${name}, because`),
    });
  },
);

it('finds no policy where the pipeline has none', () => {
  const data = { 'refunds.rego': limit, 'pay_test.rego': limit };
  expect(findPolicy(decodePolicyFiles({ data }), 'pay')).toBeUndefined();
  const removed = decodePolicyFiles({ data: { 'pay.rego': '\n' } });
  expect(findPolicy(removed, 'pay')).toBeUndefined();
});
