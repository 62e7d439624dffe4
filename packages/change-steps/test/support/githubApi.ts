import Ajv from 'ajv';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { join, resolve } from 'node:path';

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
    fs.mkdirSync(folder, { recursive: true });
    const run = (program: string, ...args: string[]) =>
      execFileSync(program, args, { cwd: folder, encoding: 'utf8' }).trim();
    const archive = run(
      'npm',
      'pack',
      '--silent',
      `@octokit/openapi@${VERSION}`,
    );
    run('tar', '-xzf', archive, path);
    fs.rmSync(join(folder, archive));
  }
  return JSON.parse(fs.readFileSync(join(folder, path), 'utf8'));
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
      (new RegExp(`^${path.replace(/\{[^}]+\}/g, '[^/]+')}$`).test(
        url.pathname,
      ) &&
        methods[method.toLowerCase()]) ||
      [],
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
