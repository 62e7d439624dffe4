/** Shorter values, e.g. `admin`, are ordinary words. */
const MIN_SECRET_LENGTH = 8;

/** Also matches a header alone. A failed match would start again at each `-eyJ` in it, which takes quadratic time. */
const JSON_WEB_TOKEN = /\beyJ[\w-]{10}[\w-]*(\.[\w-]{10}[\w-]*(?:\.[\w-]*)?)?/g;

/** Tokens that are secret wherever they are. Unlike `x{20}x*`, `x{20,}` overflows V8's stack on megabytes. */
const TOKEN_PATTERNS = [
  // GitHub, GitLab, Slack, npm, Hugging Face
  String.raw`\bgh[oprsu]_[A-Za-z0-9]{20}[A-Za-z0-9]*`,
  String.raw`\bgithub_pat_\w{20}\w*`,
  String.raw`\bglpat-[\w-]{16}[\w-]*`,
  String.raw`\bxox[abeoprs]-[\w-]{10}[\w-]*`,
  String.raw`\bnpm_[A-Za-z0-9]{30}[A-Za-z0-9]*`,
  String.raw`\bhf_[A-Za-z0-9]{30}[A-Za-z0-9]*`,
  // OpenAI, Anthropic and others
  String.raw`\bsk-[\w-]{20}[\w-]*`,
  // AWS and Google
  String.raw`\b(?:AKIA|ASIA)[A-Z0-9]{16}\b`,
  String.raw`\bAIza[\w-]{35}`,
];

/** Values that are secret because of what is before them. */
const SECRET_PREFIX_PATTERNS = [
  String.raw`\b[Bb]earer[ +]{1,4}(?=[\w.~+/-]{16})`,
  String.raw`\b[Aa]uthorization["']?[:= ]{1,3}["']?[Bb]asic `,
  String.raw`\bX-Amz-(?:Signature|Security-Token)=`,
  String.raw`\b(?:[Pp]assword|PASSWORD|[Pp]asswd|[Aa]pi[_-]?[Kk]ey|API_KEY|[Ss]ecret[_-]?[Aa]ccess[_-]?[Kk]ey|SECRET_ACCESS_KEY|[Cc]lient[_-]?[Ss]ecret|CLIENT_SECRET)["']?[:=] ?["']?`,
];

/** Leaves a switch such as `rotate-password: true`. */
const SECRET_PATTERN = new RegExp(
  `${TOKEN_PATTERNS.join('|')}|(${SECRET_PREFIX_PATTERNS.join(
    '|',
  )})(?!(?:true|false|null)(?![^\\s"'&,;}]))[^\\s"'&,;]{4}[^\\s"'&,;]*`,
  'g',
);
/** A user's password in a URL. */
const URL_PASSWORD = /(:\/\/[^\s:/@"']{0,256}:)[^\s/@"']{1,1024}(?=@)/g;

/** Returns a function that replaces the secrets in a text by `***`: those values, and common formats of tokens. */
export function createSecretMask(
  secrets: readonly string[],
): (text: string) => string {
  const knownSecrets = buildKnownSecretsPattern(secrets);
  return text => {
    const unknown = knownSecrets ? text.replace(knownSecrets, '***') : text;
    return unknown
      .replace(JSON_WEB_TOKEN, (match, payload: string | undefined) =>
        payload ? '***' : match,
      )
      .replace(
        SECRET_PATTERN,
        (_, name: string | undefined) => `${name ?? ''}***`,
      )
      .replace(URL_PASSWORD, '$1***');
  };
}

function buildKnownSecretsPattern(
  secrets: readonly string[],
): RegExp | undefined {
  const values = secrets
    // Each line of a value counts: a log shows it line by line.
    .flatMap(secret => secret.split(/\r?\n/))
    .map(line => line.trim())
    .filter(line => line.length >= MIN_SECRET_LENGTH)
    .flatMap(line => [line, encodeURIComponent(line), escapeJson(line)])
    .map(line => Buffer.from(line, 'utf8').toString('latin1'))
    // If one contains another, the longer one must match first.
    .sort((a, b) => b.length - a.length)
    .map(line => line.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`));
  return values.length > 0
    ? new RegExp([...new Set(values)].join('|'), 'g')
    : undefined;
}

function escapeJson(value: string): string {
  return JSON.stringify(value).slice(1, -1);
}
