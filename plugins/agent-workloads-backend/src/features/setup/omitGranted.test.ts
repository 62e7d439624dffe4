import { omitGranted } from './omitGranted';

const WORKFLOWS = { group: 'argoproj.io', resource: 'workflows' };
const SECRETS = { group: '', resource: 'secrets', verb: 'get' };
const resourceRules = [
  { verbs: ['*'], apiGroups: ['argoproj.io'], resources: ['workflows'] },
  {
    verbs: ['get'],
    apiGroups: [''],
    resources: ['secrets'],
    resourceNames: ['s3'],
  },
];

it('keeps only what no rule grants, after one request', async () => {
  const apiFetch = jest
    .fn()
    .mockResolvedValue({ status: 200, body: { status: { resourceRules } } });
  const granted = [
    { ...WORKFLOWS, verb: 'patch' },
    { ...SECRETS, name: 's3' },
  ];
  const others = [
    { ...WORKFLOWS, verb: 'patch', subresource: 'status' },
    { ...WORKFLOWS, verb: 'patch', group: 'example.com' },
    { ...SECRETS, name: 'git' },
    SECRETS,
  ];
  expect(await omitGranted(apiFetch, [...granted, ...others], 'a')).toEqual(
    others,
  );
  expect(apiFetch).toHaveBeenCalledTimes(1);
});

it('takes nothing for granted if the request is refused', async () => {
  const apiFetch = async () => ({ status: 403 });
  expect(await omitGranted(apiFetch, [SECRETS], 'a')).toEqual([SECRETS]);
});
