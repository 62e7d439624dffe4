import { writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';

function hasName(): boolean {
  try {
    return Boolean(userInfo().username);
  } catch {
    return false;
  }
}

/**
 * Returns variables that give child processes a user name, if the cluster has assigned an ID that the image doesn't
 * know. Without a name, ssh-keygen and many other tools fail.
 */
export async function nameUser(home: string): Promise<Record<string, string>> {
  if (hasName()) return {};
  const uid = process.getuid?.();
  const gid = process.getgid?.();
  const passwd = join(home, '.passwd');
  const group = join(home, '.group');
  await writeFile(passwd, `nonroot:x:${uid}:${gid}::${home}:/bin/sh\n`);
  await writeFile(group, `nonroot:x:${gid}:\n`);
  return {
    LD_PRELOAD: 'libnss_wrapper.so',
    NSS_WRAPPER_PASSWD: passwd,
    NSS_WRAPPER_GROUP: group,
  };
}
