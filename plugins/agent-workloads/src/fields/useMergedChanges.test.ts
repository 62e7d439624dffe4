import { renderHook } from '@testing-library/react';
import { useMergedChanges } from './useMergedChanges';

it('keeps a click when another field fills itself in before the next render', () => {
  const formData = { delivery: 'repository', title: 'Prices' };
  const onChange = jest.fn();
  const { result } = renderHook(() => useMergedChanges({ formData, onChange }));
  result.current({ ...formData, delivery: 'show' });
  result.current({ ...formData, repoUrl: 'github.com' });
  expect(onChange).toHaveBeenLastCalledWith({
    delivery: 'show',
    repoUrl: 'github.com',
    title: 'Prices',
  });
});
