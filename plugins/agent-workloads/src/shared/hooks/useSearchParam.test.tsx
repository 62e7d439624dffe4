import { act, renderHook } from '@testing-library/react';
import type { ReactNode } from 'react';
import { MemoryRouter, useLocation } from 'react-router-dom';
import { useSearchParam } from './useSearchParam';

const wrapper = ({ children }: { children: ReactNode }) => (
  <MemoryRouter initialEntries={['/?attempt=1&gate=first']}>
    {children}
  </MemoryRouter>
);

describe('useSearchParam', () => {
  it('changes its own part of the address, and nothing else', () => {
    const { result } = renderHook(
      () => ({ gate: useSearchParam('gate'), address: useLocation().search }),
      { wrapper },
    );
    const choose = (gate: string | undefined) =>
      act(() => result.current.gate[1](gate));
    expect(result.current.gate[0]).toBe('first');
    choose('second');
    expect(result.current.address).toBe('?attempt=1&gate=second');
    choose(undefined);
    expect(result.current.address).toBe('?attempt=1');
  });
});
