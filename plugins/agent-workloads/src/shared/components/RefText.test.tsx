import { entityRouteRef } from '@backstage/plugin-catalog-react';
import { renderInTestApp } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import { array, constantFrom, sample } from 'fast-check';
import { QuotingText, RefText } from './RefText';
import { useText } from '../hooks/useText';

const renderText = (text: string) =>
  renderInTestApp(
    <p>
      <RefText text={text} />
    </p>,
    { mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef } },
  );

describe('RefText', () => {
  it('links people and groups, and leaves the full stop alone', async () => {
    await renderText(
      '2 approvals from group:default/risk or user:default/adam.',
    );
    expect(
      screen.getAllByRole('link').map(link => link.getAttribute('href')),
    ).toEqual(['/catalog/default/group/risk', '/catalog/default/user/adam']);
    expect(screen.getByText(/^2 approvals from/)).toHaveTextContent(/\.$/);
  });

  it('shows times as the clock of the reader', async () => {
    await renderText('Nobody decided until 2026-12-21T23:58:59Z.');
    expect(screen.getByText(/^Dec 2[12], 2026/)).toHaveAttribute(
      'datetime',
      '2026-12-21T23:58:59Z',
    );
  });

  it('leaves words without refs as they are', async () => {
    await renderText('Nothing here: see http://example.com/user');
    expect(screen.queryByRole('link')).not.toBeInTheDocument();
  });

  it('changes nothing in what somebody wrote', async () => {
    const comment = 'Ask user:default/adam: before 2026-03-01T02:30:00Z';
    await renderInTestApp(
      <p data-testid="end">
        <QuotingText text={`Rejected by user:default/petra: ${comment}`} />
      </p>,
      { mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef } },
    );
    expect(screen.getAllByRole('link')).toHaveLength(1);
    expect(screen.getByTestId('end')).toHaveTextContent(`: ${comment}`);
  });

  it('keeps every sign that people write, also within a sentence of the page', async () => {
    const parts = constantFrom(
      ...'<>&*_~[]|\\=+-$\n 1a'.split(''),
      '{{text}}',
      '$t(',
      '$&',
      '&lt;',
      '</b>',
      'שלום',
      '👩‍🚀',
      'e\u0301',
    );
    const texts = await sample(
      array(parts, { maxLength: 16 }).map(all => all.join('')),
      { seed: 36, numRuns: 200 },
    );
    const Sentence = ({ text }: { text: string }) => (
      <li>
        <RefText text={useText()('gate.verdict.wouldPass', { text })} />
      </li>
    );
    await renderInTestApp(
      texts.map((text, at) => <Sentence key={at} text={text} />),
    );
    expect(screen.getAllByRole('listitem').map(li => li.textContent)).toEqual(
      texts.map(text => `The policy would allow: ${text}`),
    );
  });
});
