import { describe, expect, it } from 'vitest';
import type { Product } from '../startOnRecording';
import { readPullRequest } from './story';

export function describePullRequests(getProduct: () => Product): void {
  describe.concurrent('tracked pull requests', () => {
    it('keep their states, and only the open one is checked again', async context => {
      const { people, recorded } = getProduct();
      const read = async (component: string) => {
        const pull = await readPullRequest(people.rita, component);
        const isCheckedAgain = (pull?.checkedAt ?? '') > recorded.at;
        return { state: pull?.state, url: pull?.url, isCheckedAgain };
      };

      await context.expect
        .poll(() => read('checkout'), { timeout: 180_000, interval: 1_000 })
        .toEqual({
          state: 'open',
          url: 'https://git.example.com/shop/checkout/pull/7',
          isCheckedAgain: true,
        });
      expect(await read('cart')).toEqual({
        state: 'merged',
        url: 'https://git.example.com/shop/cart/pull/7',
        isCheckedAgain: false,
      });
    });
  });
}
