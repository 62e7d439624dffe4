import { render, screen } from '@testing-library/react';
import { renderInTestApp } from '@backstage/test-utils';
import { array, assert, constantFrom, nat, oneof, property } from 'fast-check';
import { Markdown } from './Markdown';

const renderText = (markdown: string) => {
  const { container, unmount } = render(<Markdown text={markdown} />);
  const text = container.textContent;
  unmount();
  return text;
};

it('shows words and ranges as they are written', async () => {
  const word = constantFrom('EUR', 'é', 'אוהל', '😀', '~', 'a~b', '<name>');
  const range = nat().map(number => `${number}~${number + 1}`);
  await assert(
    property(array(oneof(word, range), { minLength: 1 }), words => {
      const text = `Takes ${words.join(' ')}`;
      expect(renderText(text)).toBe(text);
    }),
    { seed: 1, numRuns: 100 },
  );
});

it('shows each cell of a table, also after a pipe in code', () => {
  const row = '| 2 | `cat old.txt | xargs rm` | Deletes all |';
  const text = renderText(`| step | command | effect |\n|---|---|---|\n${row}`);
  expect(text).toContain('Deletes all');
});

it('adds no cells to short rows below a wide head', () => {
  const wide = '|a'.repeat(300);
  const table = `${wide}\n${'|-'.repeat(300)}\n${'|1|\n'.repeat(300)}`;
  const { container } = render(<Markdown text={table} />);
  expect(container.querySelectorAll('th, td')).toHaveLength(600);
});

it('strikes through what stands between two tildes', () => {
  const { container } = render(<Markdown text="~~Old~~ new" />);
  expect(container.querySelector('del')).toHaveTextContent('Old');
});

it.each([
  ['a comment', 'a <!-- b -->c', 'a c'],
  ['HTML that it knows', 'a <u>b</u>', 'a b'],
])('does not show the tags of %s', (_, markdown, text) => {
  expect(renderText(markdown)).toBe(text);
});

it('shows a script as text', () => {
  expect(renderText('a <script>b</script>')).toBe('a <script>b</script>');
});

it('colours a diff like a file with a diff, and no other code', async () => {
  const text =
    '```diff\n-old\n+new\n```\n\n```bash\nrm x # deletes backups\n```';
  const { container } = await renderInTestApp(<Markdown text={text} />);
  const removed = await screen.findByText('old');
  expect(removed.closest('td')).toHaveClass('diff-code-delete');
  expect(screen.getByText('new').closest('td')).toHaveClass('diff-code-insert');
  expect(screen.getAllByRole('table')).toHaveLength(1);
  expect(container).toHaveTextContent('rm x # deletes backups');
});
