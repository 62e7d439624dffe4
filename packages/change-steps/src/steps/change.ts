import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runShell } from '../change/runShell';
import { WorkTree } from '../change/WorkTree';
import {
  agentPath,
  createFolder,
  type Environment,
  reportProgress,
} from '../environment';
import { readRequest, writeOutput } from '../files';
import { withMeter } from '../meter/withMeter';
import { readPrevious } from '../previous';
import { readSource } from '../source/source';
import { StepError } from '../StepError';

/** The step's own variables, and those that lead to a user's credentials on the embedded cluster. */
const WITHHELD =
  /^(GIT_(?!SSL_CAINFO)|SSH_|XDG_|ARGO_|(AGENT|WORK)_DIR$|TERMINATION_LOG$)/;

const GIT_CONFIG =
  '[user]\nname = Coding agent\nemail = agent@noreply.invalid\n';

/** Runs the command or the coding agent, then the check. Later steps trust nothing that this one writes. */
export async function change(environment: Environment): Promise<void> {
  const { objective, parameters, budget } = await readRequest(environment);
  const command = parameters.command?.trim();
  const program = command || environment.CODING_AGENT_COMMAND?.trim();
  if (!program) {
    throw new StepError(
      "This environment has no coding agent. Launch the change with a command, or ask the environment's owner to set codingAgentImage and codingAgentCommand.",
    );
  }
  const source = await readSource(environment);
  const tree = await WorkTree.create(environment, source);
  const prompt = [
    objective,
    ...(await resume(environment, command ? undefined : tree)),
  ].join('\n\n');
  const cwd = join(tree.root, source.folder);
  const env = await prepareHome(environment, prompt);

  const name = command ? 'command' : 'coding agent';
  reportProgress(`Running the ${name}`);
  const run = (variables?: Environment, atLimit?: AbortSignal) =>
    runShell(program, { cwd, env: { ...env, ...variables } }, atLimit);
  const { result, limit } = environment.OPENAI_BASE_URL
    ? await withMeter(environment, { budget }, run)
    : { result: await run(), limit: undefined };
  const { exitCode, output } = result;
  if (exitCode !== 0 && !limit) {
    // A stack trace would push the error itself out of the message.
    const end = output.replace(/^\s+at .*\n?/gm, '').slice(-800);
    throw new StepError(
      `The ${name} failed with exit code ${exitCode}: ${end || 'no output'}`,
    );
  }
  const patch = await tree.diff();

  let outcome = {};
  if (parameters.check?.trim() && patch.length > 0) {
    reportProgress('Running the check');
    // The change may have deleted the folder.
    await mkdir(cwd, { recursive: true });
    outcome = await runShell(parameters.check, {
      cwd,
      env: { ...env, OPENAI_API_KEY: undefined },
    });
  }
  await writeOutput(environment, 'untrusted.patch', patch);
  await writeOutput(environment, 'check.json', { ...outcome, limit });
}

/**
 * After Send back, returns what to add to the prompt, and applies the last diff to `tree`. A command starts afresh,
 * because it would otherwise make its change twice.
 */
async function resume(
  environment: Environment,
  tree: WorkTree | undefined,
): Promise<string[]> {
  const previous = await readPrevious(environment);
  if (!previous) return [];
  const comments = previous.comments?.map(({ text }) => text) ?? [];
  const paragraphs = [
    'A reviewer sent your last change back:',
    ...new Set([...comments, previous.comment ?? ''].filter(Boolean)),
  ];
  const diff = agentPath(environment, 'in/previous.diff');
  if (!tree || !existsSync(diff)) return paragraphs;
  return paragraphs.concat(
    (await tree.tryApply(diff))
      ? 'That change is already applied: `git diff HEAD` shows it. Revise it.'
      : `That change no longer applies, so make it again. Its diff is in ${diff}.`,
  );
}

async function prepareHome(
  environment: Environment,
  prompt: string,
): Promise<Environment> {
  const home = createFolder(environment, 'home');
  await writeFile(join(home, '.gitconfig'), GIT_CONFIG);
  await writeFile(join(home, 'prompt.md'), prompt);
  return {
    ...Object.fromEntries(
      Object.entries(environment).filter(([name]) => !WITHHELD.test(name)),
    ),
    CI: 'true',
    GIT_CONFIG_NOSYSTEM: '1',
    HOME: home,
    PROMPT: prompt,
    PROMPT_FILE: join(home, 'prompt.md'),
  };
}
