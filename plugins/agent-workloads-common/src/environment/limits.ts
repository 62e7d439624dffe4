/** Powers of ten, and of 1024 for units with an i. */
const DECIMAL = { n: -9, u: -6, m: -3, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 };
const BINARY = { Ki: 1, Mi: 2, Gi: 3, Ti: 4, Pi: 5, Ei: 6 };
const QUANTITY =
  /^([-+]?(?:\d+\.?\d*|\.\d+))(?:[eE]([-+]?\d+)|([numkMGTPE])|([KMGTPE]i))?$/;

/**
 * Parses a Kubernetes quantity, for example `500m` to 0.5. Returns undefined if it is invalid.
 * @see https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/
 * @public
 */
export function readQuantity(text: string): number | undefined {
  const [, digits, exponent, decimal, binary] = QUANTITY.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const power = exponent ?? DECIMAL[decimal as keyof typeof DECIMAL] ?? 0;
  // As text, because e.g. 0.001 has no exact binary number.
  const factor = 1024 ** (BINARY[binary as keyof typeof BINARY] ?? 0);
  return Number(`${digits}e${power}`) * factor;
}

/** What the pipeline of every environment takes, with Argo's containers: its largest step, and steps side by side. */
const RUN_NEEDS = {
  cpu: { step: '2.5', run: '5', unit: ' CPUs', example: '16' },
  memory: { step: '2.25Gi', run: '5Gi', unit: '', example: '24Gi' },
};

/**
 * Checks an environment's CPU or memory quota. Returns a message if it is invalid, or too small for a run's
 * steps to run in parallel, and otherwise undefined.
 * @public
 */
export function limitProblem(
  limit: 'cpu' | 'memory',
  text: string,
): string | undefined {
  const { step, run, unit, example } = RUN_NEEDS[limit];
  const value = readQuantity(text.trim());
  const isBelow = (need: string) =>
    !(Number(value) >= Number(readQuantity(need)));
  if (!isBelow(run)) return undefined;
  if (value === undefined) return `Enter a limit, e.g. ${example}.`;
  if (limit === 'memory' && /\d$/.test(text.trim()))
    return `Enter a unit, e.g. ${example}.`;
  return isBelow(step)
    ? `No run fits into this limit of ${
        limit === 'cpu' ? 'CPU' : limit
      }. Enter at least ${run}${unit}.`
    : `A run needs up to ${run}${unit}. With less, its steps wait for each other.`;
}
