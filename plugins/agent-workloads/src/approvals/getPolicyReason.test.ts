import { aDossier, aGate } from '../../dev/examples';
import { getPolicyReason } from './getPolicyReason';

it.each([
  ['Manual', 'allow', ['confidence'], undefined],
  ['Manual', 'review', ['confidence-low', 'team-rule'], undefined],
  ['Manual', 'review', ['confidence-low', 'amount'], 'amount'],
  ['Manual', 'deny', ['domain'], 'domain'],
  ['PolicyThenManual', 'allow', ['confidence'], undefined],
  ['PolicyThenManual', 'review', ['confidence-low'], 'confidence-low'],
] as const)('%s gate, %s with %j: shows %s', (mode, verdict, codes, shown) => {
  const gate = aGate(0);
  const reasons = codes.map(code => ({ code, message: code }));
  const policy = {
    verdict,
    reasons,
    engine: '',
    evaluatedAt: '',
    inputDigest: '',
  };
  const dossier = aDossier(
    { ...gate, terms: { ...gate.terms, mode }, policy },
    { actions: [{ id: 'a', title: 'Refund' }], questions: [] },
    [{ verdict: 'allow', reason: { code: 'team-rule', message: 'team-rule' } }],
  );
  expect(getPolicyReason(dossier)).toBe(shown);
});
