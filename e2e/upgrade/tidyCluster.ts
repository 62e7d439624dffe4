import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';

/** Stands for the data folder in a recording. */
export const NEUTRAL_DATA_DIR = '/data';

/** Removes local paths from the objects of a stopped cluster. The sample environment has them, and gets new ones at each start. */
export function tidyCluster(dataDir: string): void {
  const database = new DatabaseSync(join(dataDir, 'state/objects.sqlite'));
  try {
    database
      .prepare('UPDATE objects SET object = replace(object, ?, ?)')
      .run(dataDir, NEUTRAL_DATA_DIR);
    database.exec('VACUUM');
  } finally {
    database.close();
  }
}
