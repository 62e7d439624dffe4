import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { DescriptionMarkdown } from './DescriptionMarkdown';

it('formats Markdown, and links only to safe addresses', async () => {
  const { container } = await renderInTestApp(
    <DescriptionMarkdown text="**Publishes** `tiles`. See [the runbook](https://wiki.example.com/a). ![Map](https://a.example/m.png) <img src=x> [Run](javascript:run())" />,
  );
  expect(screen.getByText('Publishes').tagName).toBe('STRONG');
  expect(screen.getByRole('link')).toHaveAttribute(
    'href',
    'https://wiki.example.com/a',
  );
  expect(container.querySelector('img')).toBeNull();
  expect(container).toHaveTextContent(
    'Publishes tiles. See the runbook. Map <img src=x> [Run](javascript:run())',
  );
});

it('keeps every character of a text that only looks like Markdown', async () => {
  const texts = [
    's3://<bucket>/<x>/max_page_count',
    '<name>',
    'Such as **/*.tif, **/*.jpg or *.tif*',
    'job-*-eu-* or 2*3*4 or __init__',
    '* * * * *',
    '*/5 * * * *',
    '* means all',
    '# of replicas',
    '> 0, ~5~ or items[0](x)',
    String.raw`\.tiff?$ in \\server\share &amp;`,
    'git@example.com:shop.git',
  ];
  await renderInTestApp(
    <>
      {texts.map(text => (
        <p key={text} data-testid="help">
          <DescriptionMarkdown text={text} />
        </p>
      ))}
    </>,
  );
  expect(screen.getAllByTestId('help').map(p => p.textContent)).toEqual(texts);
  expect(screen.queryByRole('link')).toBeNull();
});
