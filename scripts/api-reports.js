'use strict';
/**
 * Writes what each plugin package exports to its `report.api.md`, with API Extractor like Backstage's own packages. With
 * `--check` it writes nothing, and fails if a report is out of date. Either way, it fails if a report lists an export or
 * a member without a doc comment.
 */
const fs = require('node:fs');
const path = require('node:path');
const {
  CompilerState,
  Extractor,
  ExtractorConfig,
} = require('@microsoft/api-extractor');

const root = path.join(__dirname, '..');
/** `npm run tsc` writes the declarations here. */
const output = path.join(root, 'dist-types');
const tsconfigFilePath = path.join(root, 'tsconfig.json');

/** Each entry of `exports` that is TypeScript gets its own report, e.g. `./alpha` gets `report-alpha.api.md`. */
function entriesOf(folder) {
  const packageFile = path.join(folder, 'package.json');
  const { exports: exported, main: entry } = JSON.parse(
    fs.readFileSync(packageFile, 'utf8'),
  );
  return Object.entries(exported ?? { '.': entry })
    .filter(([, source]) => /\.tsx?$/.test(source))
    .map(([name, source]) => ({
      folder,
      reportName: name === '.' ? 'report' : `report-${path.basename(name)}`,
      source: path.join(folder, source),
    }));
}

function typesOf({ source }) {
  const file = path.join(output, path.relative(root, source));
  return file.replace(/\.tsx?$/, '.d.ts');
}

const NONE = { logLevel: 'none' };
const REPORTED = { logLevel: 'warning', addToApiReportFile: true };

function configOf(entry) {
  const { folder, reportName } = entry;
  return ExtractorConfig.prepare({
    configObject: {
      projectFolder: folder,
      mainEntryPointFilePath: typesOf(entry),
      compiler: { tsconfigFilePath },
      apiReport: {
        enabled: true,
        reportFileName: reportName,
        reportFolder: folder,
        reportTempFolder: path.join(output, 'reports', path.basename(folder)),
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: {
        compilerMessageReporting: { default: NONE },
        extractorMessageReporting: {
          default: REPORTED,
          // The report marks these members itself, and `main` fails on them.
          'ae-undocumented': NONE,
          // In the workspace, packages find the sources of others.
          'ae-wrong-input-file-type': NONE,
        },
        tsdocMessageReporting: { default: REPORTED },
      },
      newlineKind: 'lf',
    },
    packageJsonFullPath: path.join(folder, 'package.json'),
  });
}

function main() {
  const isCheck = process.argv.includes('--check');
  const plugins = path.join(root, 'plugins');
  const entries = fs
    .readdirSync(plugins)
    .flatMap(name => entriesOf(path.join(plugins, name)));
  const configs = entries.map(configOf);
  const compilerState = CompilerState.create(configs[0], {
    additionalEntryPoints: entries.map(typesOf),
  });
  for (const config of configs) {
    const file = path.relative(root, config.reportFilePath);
    const { apiReportChanged } = Extractor.invoke(config, {
      compilerState,
      localBuild: !isCheck,
      messageCallback: message => {
        message.handled = true;
      },
    });
    // The temporary report is always current, even with `--check`.
    const report = fs.readFileSync(config.reportTempFilePath, 'utf8');
    if (report.includes('(undocumented)')) {
      process.exitCode = 1;
      console.log(
        `Some exports or members in ${file} have no doc comment. \`npm run api-reports\` marks them "(undocumented)" there.`,
      );
    }
    if (!apiReportChanged) continue;
    if (isCheck) process.exitCode = 1;
    console.log(
      isCheck
        ? `${file} is out of date. Run \`npm run api-reports\`, and look at what changed for users of the package.`
        : `wrote ${file}`,
    );
  }
}

main();
