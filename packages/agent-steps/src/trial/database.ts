import { openPool } from '../adapters/PostgresCheckpoints';
import { prepareOptions, readOptions, type Environment } from '../options';
import type { Log } from '../ports';
import { describeError, StepError } from '../StepError';
import { checkConnection, toAddress } from './connections';

const databaseOptions = prepareOptions.pick({
  POSTGRES_DSN: true,
  POSTGRES_USER: true,
  POSTGRES_PASSWORD: true,
});

export async function checkDatabase(
  environment: Environment,
  log: Log,
): Promise<void> {
  const options = readOptions(databaseOptions, environment);
  await checkConnection(
    'PostgreSQL',
    toAddress(options.POSTGRES_DSN),
    'Check postgresDsn, and that serviceNamespaces or postgresCidrs covers it',
  );
  const pool = openPool(options, 'trial', log);
  try {
    await pool.query('SELECT 1');
  } catch (error) {
    throw new StepError(
      `PostgreSQL refused a query (${describeError(
        error,
      )}). Check postgresDsn and the Secret agent-workloads-postgres.`,
    );
  } finally {
    await pool.end();
  }
}
