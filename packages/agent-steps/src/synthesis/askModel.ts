import type { Llm, ModelAnswer } from '../ports';
import { buildRequest, type PromptInput } from './prompt';
import { selectText, type TextSelection } from './textBudget';

/** Less text than this is not worth an answer. */
const MIN_CHARACTERS = 500;

export interface ModelExchange {
  answer: ModelAnswer;
  /** The text of the last request. */
  selection: TextSelection;
  imagesAccepted: number;
  isSizeRefused: boolean;
}

/** Halves the text until the model accepts it. Refused requests cost nothing, and each one passes the run's meter. */
export async function askModel(
  llm: Llm,
  input: PromptInput,
  deadline?: AbortSignal,
): Promise<ModelExchange> {
  let selection = selectText(input.facts);
  const { characters } = selection;
  for (let share = 1; ; share /= 2) {
    const isSizeRefused = share < 1;
    // Text answers more than screenshots do, so they give way first.
    const screenshots = input.screenshots.slice(
      0,
      isSizeRefused ? 1 : undefined,
    );
    const answer = await llm.complete(
      buildRequest({ ...input, screenshots }, selection, share),
      deadline,
    );
    const budget = Math.floor((characters * share) / 2);
    if (
      answer.kind === 'text' ||
      !answer.isTooLong ||
      budget < MIN_CHARACTERS
    ) {
      const accepted =
        answer.kind === 'text' ? answer.imagesAccepted : undefined;
      return {
        answer,
        selection,
        isSizeRefused,
        imagesAccepted: accepted ?? screenshots.length,
      };
    }
    selection = selectText(input.facts, budget);
  }
}
