import { aWorkflow } from '../../../testUtils';
import {
  buildCreatorLabels,
  CREATOR_LABELS,
  isNamedByLabels,
  listCreatorValues,
} from './creatorLabels';

const ref = 'user:default/rita';

it.each([
  ['rita@example.com', 'rita.at.example.com'],
  ["r.o'neil+ci@example.com", 'r.o-neil-ci.at.example.com'],
  ['rita.at.work@example.com', 'rita.at.work.at.example.com'],
  ['_zoë𠮷@example.com', 'zo--.at.example.com'],
  [`rita.${'x'.repeat(47)}@example.com`, `${'x'.repeat(47)}.at.example.com`],
])('encodes and recognizes %s as Argo does', (email, value) => {
  expect(buildCreatorLabels({ ref, email })).toEqual({
    'workflows.argoproj.io/creator': 'user-default-rita',
    'workflows.argoproj.io/creator-email': value,
    'workflows.argoproj.io/creator-preferred-username': 'rita',
  });
  const labels = { [CREATOR_LABELS.email]: value.toUpperCase() };
  const workflow = aWorkflow('waiting', { metadata: { labels } });
  expect(isNamedByLabels(listCreatorValues(workflow), { ref, email })).toBe(
    true,
  );
  expect(
    isNamedByLabels(listCreatorValues(workflow), { ref, email: `${email}.au` }),
  ).toBe(false);
});
