import { screen } from '@testing-library/react';
import { renderPages } from '../__testUtils__';

it.each([
  ['Manual', /The policy can only reject/, false],
  ['PolicyThenManual', /confidence threshold of 95%/, true],
] as const)(
  'explains auto-approval only where it applies: %s',
  async (mode, sentence, explains) => {
    const { container } = await renderPages(
      '/pipelines/embedded/team/refunds/policy',
      {
        pipelines: [
          {
            cluster: 'embedded',
            namespace: 'team',
            name: 'refunds',
            title: 'Refunds',
            kind: 'WorkflowTemplate',
            parameters: [],
            gates: ['gate'],
            problems: [],
            terms: { mode, threshold: '0.95' },
          },
        ],
      },
    );
    await screen.findByText(sentence);
    expect(/auto-approv/i.test(container.textContent ?? '')).toBe(explains);
  },
);
