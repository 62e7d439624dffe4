/** Kubernetes allows no other names or label values, and neither a shell nor the CLI interprets these. */
const PLAIN_WORD = /^(cronwf\/)?[a-z0-9][-.\w]*$/i;

/** A command of Argo's CLI. Undefined if it wouldn't be safe to paste into a shell. */
export function formatArgoCommand(
  command: string,
  name: string | undefined,
  { namespace, instanceID }: { namespace: string; instanceID?: string },
): string | undefined {
  const words = [name ?? '', namespace, ...(instanceID ? [instanceID] : [])];
  if (!words.every(word => PLAIN_WORD.test(word))) return undefined;
  const instanceFlag = instanceID ? ` --instanceid ${instanceID}` : '';
  return `argo ${command} ${name} -n ${namespace}${instanceFlag}`;
}
