/** Fails the benchmark if the value is over its limit, or is no number. */
export function checkLimit(value: number, limit: number, unit: string): void {
  if (value <= limit) return;
  console.log(`  over the limit of ${limit} ${unit}`);
  process.exitCode = 1;
}
