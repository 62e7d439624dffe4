import { describeCertificateError } from './describeCertificateError';

it.each([
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'NODE_EXTRA_CA_CERTS'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'NODE_EXTRA_CA_CERTS'],
  ['CERT_HAS_EXPIRED', 'not valid (CERT_HAS_EXPIRED)'],
])('explains %s, also as the cause of a failed fetch', (code, words) => {
  expect(
    describeCertificateError(
      new TypeError('fetch failed', { cause: { code } }),
    ),
  ).toContain(words);
});

it('says nothing about other errors', () => {
  expect(describeCertificateError({ code: 'ECONNREFUSED' })).toBeUndefined();
});
