import { Controller, type ControllerOptions } from './Controller';
import type { Service } from './Service';

/**
 * A controller that can start again after it was stopped, each time with an empty queue. `watch` enqueues keys, and
 * returns the functions that end its subscriptions.
 */
export function createControllerService(
  options: ControllerOptions,
  watch: (enqueue: (key: string) => void) => Array<() => void>,
): Service {
  let current: Controller | undefined;
  let subscriptions: Array<() => void> = [];
  return {
    start() {
      const controller = new Controller(options);
      current = controller;
      subscriptions = watch(key => controller.enqueue(key));
      controller.start();
    },
    async stop() {
      subscriptions.forEach(unsubscribe => unsubscribe());
      await current?.stop();
    },
  };
}
