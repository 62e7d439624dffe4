import type {
  NotificationSendOptions,
  NotificationService,
} from '@backstage/plugin-notifications-node';
import { showDirectionControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { truncate } from '../domain/text';

/** Users turn off topics by these names, so they never change. */
type Topic =
  | 'gate-waiting'
  | 'gate-reminder'
  | 'gate-result'
  | 'run-result'
  | 'run-message'
  | 'environment-given'
  | 'environment-removed'
  | 'rules-weekly'
  | 'budget-warning';

/** The title and the description are plain text, which the sender escapes. */
export type Payload = NotificationSendOptions['payload'] & { topic: Topic };

/** The limits of Backstage's notifications table and of a Slack block. */
const MAX_TITLE_LENGTH = 255;
const MAX_DESCRIPTION_LENGTH = 3000;

/** Look-alike characters with no meaning as markup. Most fonts have these, unlike full-width forms such as `＜`. */
const LOOK_ALIKES: Record<string, string> = {
  '<': '‹',
  '>': '›',
  '*': '∗',
  _: 'ˍ',
  '~': '∼',
  '`': 'ˋ',
};
const lookAlike = (character: string) => LOOK_ALIKES[character] ?? character;

/** Invisible, and does not allow a line break. */
const WORD_JOINER = '\u2060';

/**
 * Makes a text read the same on the notifications page, in emails and in Slack. All three receive the same string:
 * Backstage escapes nothing, emails treat it as HTML, and Slack formats it.
 */
function neutralizeMarkup(text: string): string {
  return (
    showDirectionControls(text)
      // They begin tags, quotes and code, and a joiner beside them changes nothing in Slack.
      .replace(/[<>`]/g, lookAlike)
      // Between letters or digits, as in `2*100` and `max_cpu`, they mean nothing.
      .replace(/(?<![\p{L}\p{N}])[*_~]|[*_~](?![\p{L}\p{N}])/gu, lookAlike)
      // `&lt`, `@here`, `#general`, `http://`, `:100:` and `evil.test` would become entities, links and emoji.
      .replace(
        /(?<=[&@#])(?=\S)|(?<=:)(?=\/\/|[\w+'-]+:)|(?<=\S)(?=\.\p{L})/gu,
        WORD_JOINER,
      )
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .trim()
  );
}

/** Escapes, shortens and sends every notification. Features get it instead of Backstage's service, so none can skip that. */
export class NotificationSender {
  readonly #service: NotificationService;

  constructor(service: NotificationService) {
    this.#service = service;
  }

  /** `to` and `except` are entity refs. */
  send({
    to,
    except,
    title,
    description = '',
    ...rest
  }: Payload & { to: string | string[]; except?: string }): Promise<void> {
    return this.#service.send({
      recipients: { type: 'entity', entityRef: to, excludeEntityRef: except },
      payload: {
        ...rest,
        title: truncate(neutralizeMarkup(title), MAX_TITLE_LENGTH),
        description: truncate(
          neutralizeMarkup(description),
          MAX_DESCRIPTION_LENGTH,
        ),
      },
    });
  }
}
