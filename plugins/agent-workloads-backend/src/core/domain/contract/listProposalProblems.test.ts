import { joinProblems } from '../text';
import { listProposalProblems } from './listProposalProblems';

const TOKEN = 'ghp_4f9XkQ';

it('lists each kind of problem once, also inside a code fence', () => {
  const actions = [1, 2, 3].map(id => ({ id, name: 'Archive' }));
  const json = JSON.stringify({ confidence: 90, actions });
  expect(listProposalProblems(`\`\`\`json\n${json}\n\`\`\``)).toEqual([
    'it has a Markdown code fence around the JSON',
    'confidence: expected number to be <=1',
    'actions[0].id: expected string, received number (and 2 more like it)',
    'actions[0].title is missing (and 2 more like it)',
    'actions[0]: unknown field "name" (and 2 more like it)',
  ]);
});

it.each([
  [TOKEN, "it is not valid JSON: Unexpected token 'g'"],
  [
    `{"actions": [], "summary": ${TOKEN}, "confidence": 0.5}`,
    "it is not valid JSON: Unexpected token 'g'",
  ],
  [`${TOKEN} {"actions":[]}`, 'it has text before the JSON'],
  [`{"actions":[],"${TOKEN}":1}`, 'the file: unknown field'],
  [
    '{"iban":12345678901234567890}',
    'it is not valid JSON: a number has too many digits. Write it as a string',
  ],
  [
    JSON.stringify({ actions: Array(2).fill({ id: TOKEN, title: 'Pay' }) }),
    'actions[1].id: another action has the same id',
  ],
  ['\n', 'it is empty'],
  ['['.repeat(100), 'it has more than 64 nested levels'],
])('quotes nothing of %j', (text, problem) => {
  expect(listProposalProblems(text)).toEqual([problem]);
});

it('counts the problems that a status message has no room for', () => {
  const text = joinProblems(Array(100).fill('x'.repeat(100)));
  expect(text).toMatch(/^(x{100}; ){7}and 93 more$/);
});
