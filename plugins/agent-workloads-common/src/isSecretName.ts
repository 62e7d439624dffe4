/** As in `token-github`. Accepting any word there would also hide a `token-address` from approvers. */
const SERVICES =
  'github|gitlab|gitea|bitbucket|slack|jira|npm|pypi|openai|anthropic';

/** The last words decide, so `secret-name` and `token-url` are no secrets. These suffixes don't change the meaning. */
const endsWith = (words: readonly string[]): RegExp =>
  new RegExp(
    `(?:${words.join(
      '|',
    )})(?:-(?:value|string|data|content|json|pem|b64|base64|old|new|prod|production|staging|stage|dev|test|qa|${SERVICES}))*-?\\d*$`,
  );

const SECRET_NAME = endsWith([
  'pass-?(?:words?|wd|phrase|code)',
  '(?<!proxy)-(?:pass|pwd?|pat)',
  'token',
  '(?:api|access|private|client|ssh|tls|gpg|deploy|signing|encryption|master|license|account|json)-?key',
  '(?:client|consumer|app|jwt|hmac|oauth|shared|signing)-?secret',
  '(?:^|aws-|s3-|minio-)secret-?key',
  'secret-?key-?base',
]);

/** In workflows, these mostly name a Kubernetes Secret, one of its keys, or a file. */
const SECRET_OR_REFERENCE = endsWith([
  'secret(?:-?key)?',
  'credentials?',
  'authorization',
  '\\b(?:creds|auth|pass|pwd|pat)',
  'kube-?config',
  'dockerconfigjson',
  'hook-url',
  'webhook',
]);

/** `password-admin` says whose password it is. `password-secret-name` only says where to find one. */
const QUALIFIED_PASSWORD =
  /pass(?:word|wd|phrase)-(?!.*\b(?:name|ref|id|arn|url|uri|file|path|version)$)/;
/** Such a name can also be a setting, so this leaves a duration, a date and a sentence. */
const PASSWORD_SHAPE = /^(?!\d{4}-\d\d-\d\d)\S{8}\S*$/;

/** `rotate-token` says which token, and `max-token` how many. */
const INSTRUCTION =
  /^(?:rotate|revoke|renew|delete|remove|skip|use|max|min|num)-/;

/** Switches, and what stands for no value. */
const SWITCH =
  /^(?:|true|false|yes|no|on|off|enabled|disabled|read|write|none|null|\d)$/i;

const WORD =
  /^(?:\w{0,3}|\d{4,5}|[a-z]{1,20}\d?|[A-Z]{1,15}|[a-z]{0,20}(?:[A-Z][a-z]{2,20}){1,5})$/;
const MAX_READABLE_LENGTH = 253;

/** Whether a parameter or field of this name may hold a credential. @internal */
export function isSecretName(name: string): boolean {
  const words = toKebabCase(name);
  return endsLikeSecret(words) || QUALIFIED_PASSWORD.test(words);
}

/** Whether a value must be masked because of its name. What tells an approver what will happen is not. @internal */
export function isSecretValue(name: string, value: string): boolean {
  if (!isSecretName(name) || SWITCH.test(value.trim())) return false;
  const words = toKebabCase(name);
  if (!endsLikeSecret(words) && !PASSWORD_SHAPE.test(value.trim()))
    return false;
  const isCertain = SECRET_NAME.test(words) && !INSTRUCTION.test(words);
  return isCertain || !isReadableName(value.trim());
}

/** True for words and small numbers, such as `prod-eu-1`, `v1.2.3` or a path. False for what looks generated. @internal */
export function isReadableName(value: string): boolean {
  return (
    value.length <= MAX_READABLE_LENGTH &&
    value.split(/:\/\/|[-_./,]/).every(word => WORD.test(word))
  );
}

function endsLikeSecret(words: string): boolean {
  return SECRET_NAME.test(words) || SECRET_OR_REFERENCE.test(words);
}

function toKebabCase(name: string): string {
  return name
    .replace(/([a-z\d])([A-Z])/g, '$1-$2')
    .replace(/[-_.]+/g, '-')
    .replace(/^-/, '')
    .toLowerCase();
}
