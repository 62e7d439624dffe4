import { InputError } from '@backstage/errors';

/** Refuses a single line with commas, which could be several choices or one, such as "0,5 %". */
export function assertOneChoicePerLine(
  parameters: ReadonlyArray<{ name: string; type?: string; choices?: string }>,
): void {
  for (const { name, type, choices = '' } of parameters)
    if (type === 'choice' && /^[^\n]*,[^\n]*$/.test(choices.trim()))
      throw new InputError(
        `The choices of ${name} are a single line with commas. Enter one choice per line`,
      );
}
