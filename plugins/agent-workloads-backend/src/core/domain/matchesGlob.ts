/** Whether a name matches one of the globs. `*` stands for any characters. */
export function matchesGlob(globs: readonly string[], name: string): boolean {
  return globs.some(glob => {
    const pattern = glob.split('*').map(escape).join('.*');
    return new RegExp(`^${pattern}$`).test(name);
  });
}

function escape(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
