import { Controller, type ControllerOptions } from './Controller';
import type { Service } from './Service';
import type { Lane } from './WorkQueue';

type Queue = Pick<Controller, 'enqueue' | 'start' | 'stop'>;

/**
 * A controller that can start again after it was stopped, each time with an empty queue. `watch` enqueues keys, and
 * returns the functions that end its subscriptions.
 */
export function createControllerService(
  options: ControllerOptions,
  watch: (enqueue: (key: string, lane?: Lane) => void) => Array<() => void>,
  create: (options: ControllerOptions) => Queue = all => new Controller(all),
): Service {
  let current: Queue | undefined;
  let subscriptions: Array<() => void> = [];
  return {
    start() {
      const controller = create(options);
      current = controller;
      subscriptions = watch((key, lane) => controller.enqueue(key, lane));
      controller.start();
    },
    async stop() {
      subscriptions.forEach(unsubscribe => unsubscribe());
      await current?.stop();
    },
  };
}
