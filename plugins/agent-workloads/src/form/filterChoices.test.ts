import { filterChoices } from './filterChoices';

const CHOICES = ['preprod', 'PROD', 'prod', 'Zürich', 'Gießen'];

it.each([
  ['', CHOICES],
  ['prod ', ['prod', 'PROD', 'preprod']],
  ['zu\u0308r', ['Zürich']],
  ['GIESSEN', ['Gießen']],
])('finds the choices for %j', (text, expected) => {
  const labels = new Map(CHOICES.map(choice => [choice, choice]));
  expect(filterChoices(labels, text)).toEqual(expected);
});
