/** Something that works in the background between `start` and `stop`. */
export interface Service {
  start(): void | Promise<void>;
  stop(): void | Promise<void>;
}
