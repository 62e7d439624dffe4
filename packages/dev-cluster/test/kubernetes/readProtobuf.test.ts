import { expect, it } from 'vitest';
import { readProtobuf } from '../../src/kubernetes/http/readProtobuf';

// As `kubectl create` sends them.
it.each([
  [
    'ConfigMap',
    'azhzAAoPCgJ2MRIJQ29uZmlnTWFwEkAKFQoBYRIAGgRkZW1vIgAqADIAOABCABIJCgVlbXB0eRIAEg8KBHRleHQSB0dyw7zDn2UaCwoFYi5iaW4SAv8AGgAiAA==',
    {
      metadata: { name: 'a', namespace: 'demo' },
      data: { empty: '', text: 'Grüße' },
      binaryData: { 'b.bin': '/wA=' },
    },
  ],
  [
    'Secret',
    'azhzAAoMCgJ2MRIGU2VjcmV0EiUKFQoBcxIAGgRkZW1vIgAqADIAOABCABIKCgNrZXkSA2FiYxoAGgAiAA==',
    { metadata: { name: 's', namespace: 'demo' }, data: { key: 'YWJj' } },
  ],
  [
    'Namespace',
    'azhzAAoPCgJ2MRIJTmFtZXNwYWNlEhkKEQoBbhIAGgAiACoAMgA4AEIAEgAaAgoAGgAiAA==',
    { metadata: { name: 'n' } },
  ],
])('reads a %s', (kind, body, content) => {
  expect(readProtobuf(Buffer.from(body, 'base64'))).toEqual({
    apiVersion: 'v1',
    kind,
    ...content,
  });
});
