import { checkInput } from './checkInput';
import { resolvePages } from './resolvePages';

jest.mock('./resolvePages');

const FORM = [
  { properties: { cloud: { type: 'string', default: 'aws' } } },
  {
    when: "${{ parameters.cloud === 'aws' }}",
    required: ['account'],
    properties: { account: { type: 'string' }, region: { default: 'eu' } },
  },
];
const check = (values: object) =>
  checkInput({ input: {}, form: FORM } as never, { values });

it('ignores `when` as long as the installed scaffolder does', () => {
  jest
    .mocked(resolvePages)
    .mockImplementation(jest.requireActual('./resolvePages').resolvePages);
  expect(check({ cloud: 'gcp' })).toEqual({
    problem: expect.stringContaining('account'),
  });
});

it('neither requires nor passes on the fields of a page that the scaffolder skips', () => {
  jest
    .mocked(resolvePages)
    .mockImplementation((all, values) =>
      values.cloud === 'aws'
        ? { pages: all, values }
        : { pages: all.slice(0, 1), values: { cloud: values.cloud } },
    );
  expect(check({ account: '1' })).toMatchObject({ values: { region: 'eu' } });
  expect(check({ cloud: 'gcp' })).toEqual({
    values: { cloud: 'gcp' },
    warnings: [],
  });
  expect(check({ cloud: 'gcp', account: '1' })).toEqual({
    values: { cloud: 'gcp' },
    warnings: [expect.stringContaining('skips the page with account')],
  });
});
