import { resolve } from 'node:path';
import { AppFolder } from './app/AppFolder';
import { install } from './install';
import { assertOnly, parseOptions, USAGE } from './options';
import { readManifestText } from './cluster/manifests';
import { remove } from './remove/remove';
import { getErrorMessage } from './text';

async function main(): Promise<void> {
  const { values, positionals } = parseOptions(process.argv.slice(2));
  const [folder] = positionals;
  if (values.help) console.log(USAGE);
  else if (values.print !== undefined) {
    assertOnly(values, 'print', []);
    // A reader such as `head` may stop early.
    process.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
    });
    process.stdout.write(readManifestText(values.print));
  } else if (folder === undefined || positionals.length > 1) {
    console.error(USAGE);
    process.exitCode = 2;
  } else {
    const app = new AppFolder(resolve(folder));
    await (values.remove ? remove : install)(app, values);
  }
}

main().catch(error => {
  console.error(getErrorMessage(error));
  process.exitCode = 1;
});
