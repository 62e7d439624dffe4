import type { Schema } from './formFields';

const SCAFFOLDER = '@backstage/plugin-scaffolder-common/alpha';

const FORM = [
  { properties: { cloud: { type: 'string', default: 'aws' } } },
  {
    when: "${{ parameters.cloud === 'aws' }}",
    required: ['account'],
    properties: { account: { type: 'string' }, region: { default: 'eu' } },
  },
];

function loadWith(scaffolder: object) {
  let loaded: typeof import('./checkInput');
  jest.doMock(SCAFFOLDER, () => scaffolder);
  jest.isolateModules(() => {
    loaded = require('./checkInput');
  });
  jest.dontMock(SCAFFOLDER);
  return (values: object) =>
    loaded.checkInput({ input: {}, form: FORM } as never, { values });
}

it('ignores `when` as long as the installed scaffolder does', () => {
  const check = loadWith({});
  expect(check({ cloud: 'gcp' })).toEqual({
    problem: expect.stringContaining('account'),
  });
});

it('neither requires nor passes on the fields of a page that the scaffolder skips', () => {
  const check = loadWith({
    resolveParameterSteps: (values: Schema) =>
      values.cloud === 'aws'
        ? { visible: [true, true], values }
        : { visible: [true, false], values: { cloud: values.cloud } },
  });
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
