/** What `--example` adds to a Backstage's config. */

/** The list of `catalog.locations`. Its first entry has the indentation of all. */
const LOCATIONS =
  /^catalog:\n(?:[ #].*\n|\n)*? +locations:\n(?=(?: *#.*\n| *\n)*( *)- )/m;
const EXAMPLE = `- type: file
  target: ../../vendor/example/**/{org,systems,template}.yaml
  rules: [{ allow: [User, Group, System, Component, Template] }]
`;

/** Backstage's guest is one of the example people. */
export const PERSON_SECTION = `auth:
  providers:
    guest:
      userEntityRef: user:default/\${PERSON:-rita}
`;

/** Adds the example people and the templates to the catalog. */
export function withExample(text: string): string {
  if (text.includes('vendor/example/')) return text;
  if (!LOCATIONS.test(text))
    throw new Error(
      `app-config.yaml has no catalog.locations. Add them, and run this command again:\n\n${EXAMPLE}`,
    );
  return text.replace(
    LOCATIONS,
    (found, indent: string) => found + EXAMPLE.replace(/^(?=.)/gm, indent),
  );
}

export const withoutExample = (text: string): string =>
  text
    .replace(/^ *- type: file\n.*vendor\/example\/.*\n *rules:.*\n/m, '')
    .replace(`\n${PERSON_SECTION}`, '');
