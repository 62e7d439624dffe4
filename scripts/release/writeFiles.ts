import {
  copyFileSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { INSTALLER_FILE } from './version';

const FOLDER = 'dist/release';

/** Writes what people download from a release. It needs the installer of `npm run pack`. */
export function writeFiles(): void {
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  copyFileSync(`tarballs/${INSTALLER_FILE}`, `${FOLDER}/${INSTALLER_FILE}`);
  const { GITHUB_REPOSITORY: repository = 'OWNER/REPOSITORY' } = process.env;
  const entry = readFileSync('.github/plugin-directory.yaml', 'utf8')
    .replace(/^#.*\n/gm, '')
    .replaceAll('OWNER/REPOSITORY', repository)
    .replace('YYYY-MM-DD', new Date().toISOString().slice(0, 10));
  writeFileSync(`${FOLDER}/plugin-directory.yaml`, entry);
}
