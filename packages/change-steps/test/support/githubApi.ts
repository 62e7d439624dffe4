import Ajv from 'ajv';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';

const VERSION = '24.0.0';

interface Operation {
  parameters?: Array<{ $ref?: string; name?: string; schema?: object }>;
  requestBody?: { content: Record<string, { schema: object }> };
}

/** The package has 400 MB, so only its one file for github.com is kept. */
function readDescription() {
  const folder = resolve(
    __dirname,
    `../../../../node_modules/.cache/agent-workloads/octokit-openapi-${VERSION}`,
  );
  const path = 'package/generated/api.github.com.json';
  if (!fs.existsSync(join(folder, path))) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true });
    // Two test files can download it at the same time.
    const cwd = fs.mkdtempSync(join(folder, 'download-'));
    const run = (program: string, ...args: string[]) =>
      execFileSync(program, args, { cwd, encoding: 'utf8' }).trim();
    const archive = run(
      'npm',
      'pack',
      '--silent',
      `@octokit/openapi@${VERSION}`,
    );
    run('tar', '-xzf', archive, path);
    fs.renameSync(join(cwd, path), join(folder, path));
    fs.rmSync(cwd, { recursive: true });
  }
  return JSON.parse(fs.readFileSync(join(folder, path), 'utf8'));
}

function matchesPath(template: string, { pathname }: URL): boolean {
  return new RegExp(`^${template.replace(/\{[^}]+\}/g, '[^/]+')}$`).test(
    pathname,
  );
}

/** Lists how a request differs from GitHub's published description of its API. */
export function findGithubProblems(
  method: string,
  url: URL,
  body?: object,
): string[] {
  const { paths, components } = readDescription();
  const [operation] = Object.entries<Record<string, Operation>>(paths).flatMap(
    ([path, methods]) =>
      (matchesPath(path, url) && methods[method.toLowerCase()]) || [],
  );
  if (!operation) return [`There is no ${method} ${url.pathname}`];
  const parameters = (operation.parameters ?? []).map(one =>
    one.$ref ? components.parameters[one.$ref.replace(/.*\//, '')] : one,
  );
  const query = Object.fromEntries(
    parameters
      .filter(one => one.in === 'query')
      .map(one => [one.name, one.schema]),
  );
  const { schema = {} } =
    operation.requestBody?.content['application/json'] ?? {};
  const check = (shape: object, value: object, coerceTypes: boolean) => {
    const ajv = new Ajv({ strict: false, validateFormats: false, coerceTypes });
    const schemas = {
      'app-permissions': components.schemas['app-permissions'],
    };
    const closed = {
      type: 'object',
      ...shape,
      additionalProperties: false,
      components: { schemas },
    };
    return ajv.validate(closed, value) ? [] : [ajv.errorsText()];
  };
  return [
    ...check({ properties: query }, Object.fromEntries(url.searchParams), true),
    ...check(schema, body ?? {}, false),
  ];
}

/** GitHub's own example of a response to a GET request. */
export function readGithubExample(url: URL): unknown {
  const { paths, components } = readDescription();
  const path = Object.keys(paths).find(one => matchesPath(one, url)) ?? '';
  const { examples } =
    paths[path].get.responses[200].content['application/json'];
  return components.examples[examples.default.$ref.replace(/.*\//, '')].value;
}
