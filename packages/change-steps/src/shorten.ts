/** Cuts the middle out of a long message. Programs name the cause of an error at its start or at its end. */
export function shorten(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const half = Math.floor((limit - ' … '.length) / 2);
  return `${text.slice(0, half)} … ${text.slice(-half)}`.replace(
    /\p{Surrogate}/gu,
    '',
  );
}
