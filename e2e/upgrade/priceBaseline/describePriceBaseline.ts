import { describe, expect, it } from 'vitest';
import type { Product } from '../startOnRecording';
import { publishPrices } from './story';

interface Notification {
  payload: { title: string; description?: string };
}

export function describePriceBaseline(getProduct: () => Product): void {
  describe.concurrent('a price baseline with plans', () => {
    it('gives the next run exactly one change, and no plan is new or gone', async context => {
      const { people, server } = getProduct();
      const readNotification = async () => {
        const response = await people.rita.ask(
          '/notifications/notifications?limit=100',
        );
        const body: { notifications: Notification[] } = await response.json();
        return body.notifications.find(({ payload }) =>
          payload.title.includes('Price changes'),
        )?.payload.description;
      };

      server.teamPlanPrice = 30;
      await publishPrices(people);

      await context.expect
        .poll(readNotification, { timeout: 60_000, interval: 500 })
        .toBeDefined();
      const text = await readNotification();
      expect(text).toMatch(/Team .*now 30\.00 EUR.*was 24\.00 EUR/);
      expect(text).not.toMatch(/Starter|Business|Archive|not be checked/);
    });
  });
}
