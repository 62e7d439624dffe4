/** A Rego module. Error messages contain its name. */
interface Module {
  name: string;
  text: string;
}

const SAFE_SPRINTF: Module[] = [
  {
    name: 'sprintf.rego',
    text: `package agent_workloads.gate

sprintf(format, values) := data.agent_workloads.compat.safe_sprintf(format, values)`,
  },
  {
    name: 'compat.rego',
    text: `package agent_workloads.compat

safe_sprintf(format, values) := text if {
	text := sprintf(format, values)
} else := text if {
	text := sprintf(regex.replace(format, \`%[-+#0-9.]*[a-zA-Z]\`, "%v"), values)
} else := concat(" ", [format, json.marshal(values)])`,
  },
];

/**
 * OPA's `sprintf` returns a string even if a value does not fit its verb, e.g. 901.5 for `%d`. In regorus the result is
 * undefined, so the rule with this message vanishes, and what it would deny is allowed. A function in the policy's
 * package takes precedence over the built-in one.
 */
export function withSafeSprintf(modules: readonly Module[]): Module[] {
  const isCalled = modules.some(({ text }) => text.includes('sprintf'));
  const isDefined = modules.some(({ text }) => /^sprintf\b/m.test(text));
  return [...modules, ...(isCalled && !isDefined ? SAFE_SPRINTF : [])];
}
