import { withFrontMatterAsCode, unwrapMarkdownFence } from './wholeFence';

it.each([
  ['```markdown\n# Report\n\n| a |\n```\n', '# Report\n\n| a |'],
  ['```md\r\n# Report\r\n```', '# Report'],
  ['```markdown\n# A\n```js\n1\n```\nEnd\n```', '# A\n```js\n1\n```\nEnd'],
])('shows what is in the fence of %j', (text, report) => {
  expect(unwrapMarkdownFence(text)).toBe(report);
});

it.each([
  '# Report\n```markdown\n# A\n```\n',
  '```markdown\n# A\n```\nText\n```\ncode\n```',
  '```js\n1\n```',
  '```markdown\n# No end',
  '',
])('leaves %j as it is', text => {
  expect(unwrapMarkdownFence(text)).toBe(text);
});

it('shows the YAML at the start of a report as code', () => {
  const yaml = 'title: Weekly\r\ntags:\r\n  - a\r\n';
  expect(withFrontMatterAsCode(`---\r\n${yaml}---\r\n\r\n# One`)).toBe(
    `~~~~~~yaml\n${yaml}~~~~~~\r\n\r\n# One`,
  );
});

it.each([
  '---\n# One\n\nText\n\n---\n',
  '---\nSee: this\nand more\n---\n',
  '# One\n---\na: 1\n---\n',
])('takes no other part of a report for YAML: %j', text => {
  expect(withFrontMatterAsCode(text)).toBe(text);
});
