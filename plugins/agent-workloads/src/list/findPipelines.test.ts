import { aPipeline } from '../../dev/examples';
import { findPipelines } from './findPipelines';

const REFUNDS = aPipeline({
  name: 'pay-back',
  title: 'Refunds',
  description: 'Proposes refunds for open complaints.',
  owner: 'group:default/customer-care',
});
const PRICES = aPipeline({
  name: 'prices',
  title: 'Prices',
  description: 'Compares shops.',
  owner: 'group:default/market-research',
});

it.each([
  ['', [REFUNDS, PRICES]],
  ['REFUNDS', [REFUNDS]],
  ['pay-', [REFUNDS]],
  ['complaints open', [REFUNDS]],
  ['market research', [PRICES]],
  ['market refunds', []],
  ['berlin', [PRICES]],
])('finds by title, name, description, owner and place: %j', (text, want) =>
  expect(
    findPipelines([REFUNDS, PRICES], text, ({ name }) =>
      name === 'prices' ? 'Berlin' : '',
    ),
  ).toEqual(want),
);
