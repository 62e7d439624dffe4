import { type Environment, reportProgress } from '../environment';
import { readRequest, writeOutput } from '../files';
import { withMeter } from '../meter/withMeter';
import { connectToSandbox } from '../sandbox/connectToSandbox';
import { StepError } from '../StepError';
import { shorten } from '../shorten';

/** Has the command or the coding agent run, then the check. Later steps trust neither the diff nor the check's result. */
export async function change(environment: Environment): Promise<void> {
  const { parameters, budget } = await readRequest(environment);
  const print = (text: string) => void process.stdout.write(text);
  if (!environment.SANDBOX_SOCKET) {
    throw new StepError(
      "Nothing was run, because this pipeline has no sandbox for the command. Ask the environment's owner to update it from the current template.",
    );
  }
  const workspace = await connectToSandbox(environment.SANDBOX_SOCKET, print);

  const name = parameters.command?.trim() ? 'command' : 'coding agent';
  reportProgress(`Running the ${name}`);
  const { result, limit } = environment.OPENAI_BASE_URL
    ? await withMeter(environment, { budget }, workspace.change)
    : { result: await workspace.change({}), limit: undefined };
  const { exitCode, output } = result;
  if (exitCode !== 0 && !limit) {
    // A stack trace would push the error itself out of the message.
    const cause = shorten(output.replace(/(?:^[ \t]+at .*\n?)+/gm, '…\n'), 800);
    throw new StepError(
      `The ${name} failed with exit code ${exitCode}: ${cause || 'no output'}`,
    );
  }
  const patch = await workspace.diff();

  let outcome = {};
  if (parameters.check?.trim() && patch.length > 0) {
    reportProgress('Running the check');
    outcome = await workspace.check();
  }
  await writeOutput(environment, 'untrusted.patch', patch);
  await writeOutput(environment, 'check.json', { ...outcome, limit });
}
