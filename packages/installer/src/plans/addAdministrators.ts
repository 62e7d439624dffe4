import type { AppFolder } from '../app/AppFolder';
import {
  findUnusableProvisioner,
  planAdministrators,
} from '../config/planAdministrators';
import type { Options } from '../options';
import { parseAdministrators } from '../parseRequest';
import { ask } from '../terminal';
import { getErrorMessage } from '../text';

export async function askForAdministrators(
  reason: string,
  { yes }: Options,
): Promise<string[]> {
  const answer = yes
    ? ''
    : await ask(`${reason}\nWhich groups or users are administrators? `);
  if (answer) return parseAdministrators(answer);
  throw new Error(
    `${reason} Add --administrators GROUP, a group in the catalog.`,
  );
}

/** Returns the lines for the plan. Unless it must add somebody, a config that it can't edit doesn't stop an upgrade. */
export async function addAdministrators(
  app: AppFolder,
  options: Options,
  named: string[] | undefined,
): Promise<string[]> {
  if (named) return planAdministrators(app, named);
  let file: string | undefined;
  try {
    file = findUnusableProvisioner(app);
    if (!file) return planAdministrators(app, []);
  } catch (error) {
    return [`The administrators weren't checked. ${getErrorMessage(error)}`];
  }
  const reason = `${file} has a provisioner, which only administrators can use.`;
  return planAdministrators(app, await askForAdministrators(reason, options));
}
