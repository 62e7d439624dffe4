import { renderHook } from '@testing-library/react';
import { MemoryRouter } from 'react-router-dom';
import { useCursorPagination } from './useCursorPagination';

function open(filters: { q: string; cursor?: string }) {
  const onChange = jest.fn();
  const { result } = renderHook(() => useCursorPagination(filters, onChange), {
    wrapper: MemoryRouter,
  });
  return { ...result.current, onChange };
}

it('leads to the previous page after the user has left the list and come back', () => {
  open({ q: 'a' }).next('second')?.();
  open({ q: 'a', cursor: 'second' }).next('third')?.();

  const second = open({ q: 'a', cursor: 'second' });
  second.previous?.();
  expect(second.onChange).toHaveBeenCalledWith({ q: 'a', cursor: undefined });
  const third = open({ q: 'a', cursor: 'third' });
  third.previous?.();
  expect(third.onChange).toHaveBeenCalledWith({ q: 'a', cursor: 'second' });
  expect(open({ q: 'b', cursor: 'third' }).previous).toBeUndefined();
});
