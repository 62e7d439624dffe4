/** Texts for steps that run without their image, with the programs of this machine. */

/** First line of a step's log. */
export function ignoredImage(image: string): string {
  return `The embedded cluster ignores the image ${image}. It runs the command with the programs and files of this machine.\n`;
}

/** Last line of the log of a step that may have written an output to the same path on this machine instead. */
export const MISSING_OUTPUT_HINT =
  "\nAn output file is missing. The embedded cluster doesn't translate paths inside a script, so pass the file's path in an environment variable. Create its folder, and write to that path.\n";

export function notInstalled(program: string): string {
  return `${program} is not installed on this machine. The embedded cluster runs commands without their images. Install it, or use a real cluster.`;
}

export function noCommand(image: string): string {
  return `The step has no command, and the embedded cluster does not know the command of the image ${image}. Add a command to the step.`;
}

/** What a shell says about a program that it does not find, e.g. `sh: 1: python3: not found`. */
const NOT_FOUND = /([^\s:]+): (?:command )?not found$/m;
const NOT_FOUND_CODE = 127;

/** Names the program that a shell did not find, from the end of its log. */
export function missingProgram(
  exitCode: number,
  log: string,
): string | undefined {
  if (exitCode !== NOT_FOUND_CODE) return undefined;
  const program = NOT_FOUND.exec(log)?.[1];
  return program && notInstalled(program);
}
