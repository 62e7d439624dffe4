/** A message about a run, and what its writer says that it quotes. */
export interface RunMessage {
  message: string;
  /** `Log` is whatever a step said, which can contain values too. */
  kind: 'Plain' | 'Value' | 'Log';
  /** The message up to its first quotation. */
  unquoted: string;
}

/** A message that repeats nothing that a step said. If it has a value, `redactText` finds that after a colon or quotation mark. */
export function plain(message: string): RunMessage {
  return { message, kind: 'Plain', unquoted: message };
}

export function quote(
  words: string,
  kind: 'Value' | 'Log',
  quotation: string | undefined,
): RunMessage {
  return quotation
    ? { message: `${words}: ${quotation}`, kind, unquoted: words }
    : plain(words);
}

/** Joins sentences. The result has the strictest of their kinds. */
export function joinMessages(
  first: RunMessage,
  ...others: ReadonlyArray<RunMessage | false | undefined>
): RunMessage {
  return others.reduce<RunMessage>((all, next) => {
    if (!next) return all;
    const start = `${all.message.replace(/\.$/, '')}. `;
    const isPlain = all.kind === 'Plain';
    return {
      message: `${start}${next.message}`,
      kind: isPlain || next.kind === 'Log' ? next.kind : all.kind,
      unquoted: isPlain ? `${start}${next.unquoted}` : all.unquoted,
    };
  }, first);
}

/** Masks the secrets in both texts. */
export function maskRunMessage(
  { message, kind, unquoted }: RunMessage,
  mask: (text: string) => string,
): RunMessage {
  return { message: mask(message), kind, unquoted: mask(unquoted) };
}
