import { JobController } from '../jobs/JobController';
import { ServerContext } from '../resources/call';
import { GarbageCollector } from './GarbageCollector';
import { stallServices } from './stallServices';

/** Starts the controllers. */
export function startControllers(context: ServerContext) {
  const collector = new GarbageCollector(context);
  const jobs = new JobController(context);
  collector.start();
  jobs.start();
  const stopStalling = stallServices(context);
  return {
    async stop() {
      stopStalling();
      await jobs.stop();
      await collector.stop();
    },
  };
}
