const LARGE_PRIVATE_RANGE =
  /^((10|127)\..*\/8|2[45]\d\..*\/[4-8]|f[c-f]\w\w:.*\/([6-9]|1\d))$/i;

/** True for a public range that is larger than any one service's. @internal */
export function isInternetRange(cidr: string): boolean {
  const prefix = Number(cidr.split('/')[1]);
  return (
    prefix <= (cidr.includes(':') ? 16 : 8) && !LARGE_PRIVATE_RANGE.test(cidr)
  );
}
