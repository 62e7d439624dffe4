/** These requests aren't GETs, but change nothing. */
const DRY_RUN =
  /^POST [^?]*\/(previews|policy\/trials|network-preview|plan|lint|manifests\/status)(\?|$)|[?&]dryRun=true/;

/** Whether a request to the backend can change something. @internal */
export function isWrite(method: string, url: string): boolean {
  return !['GET', 'HEAD'].includes(method) && !DRY_RUN.test(`${method} ${url}`);
}
