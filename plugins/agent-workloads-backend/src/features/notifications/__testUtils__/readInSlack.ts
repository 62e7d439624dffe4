/** What people see in Slack, by its documented rules for `mrkdwn`: signs that format a text or make a link are gone. */
export function readInSlack(text: string): string {
  const formatted =
    /(?<![\p{L}\p{N}])([*_~`])(?=\S)([^\n]+?)(?<=\S)\1(?![\p{L}\p{N}])/gu;
  return text
    .replace(/<([^<>|]*)(?:\|([^<>]*))?>/g, (_, link, label) => label ?? link)
    .replace(/^\s*>/gm, '')
    .replace(formatted, '$2')
    .replace(/:[a-z0-9_+'-]+:/g, '🙂')
    .replace(/(?<!\w)[@#](?=\w)/g, '🔗')
    .replace(/&lt;/g, '<')
    .replace(/&gt;/g, '>')
    .replace(/&amp;/g, '&');
}
