// Adds the preload to NODE_OPTIONS and removes it again.

/** Quotes a path for NODE_OPTIONS, which Node.js splits at spaces. In double quotes, a backslash is an escape character. */
function quote(path: string): string {
  return `"${path.replaceAll(/["\\]/g, '\\$&')}"`;
}

/** Finds the script of VS Code's JavaScript debugger. `end`: the offset after its option. */
export function findBootloader(options: string): { readonly path: string; readonly end: number } | undefined {
  const found = /--require[ =](?:"([^"]*js-debug[^"]*bootloader\.js)"|([^\s"]*js-debug\S*bootloader\.js))/.exec(options);
  return found === null ? undefined : { path: found[1]?.replace(/\\(.)/g, '$1') ?? found[2]!, end: found.index + found[0].length };
}

/**
 * Adds the preload at the start of `options`, because it must run before the program's own preloads. Only a debugger's script stays
 * before it, so that the processes that this script starts are not recorded.
 */
export function withPreload(options: string | undefined, preload: string): string {
  const own = `--require=${quote(preload)}`;
  if (options === undefined || options === '') return own;
  const end = findBootloader(options)?.end;
  return end === undefined ? `${own} ${options}` : `${options.slice(0, end)} ${own}${options.slice(end)}`;
}

/** Removes the preload from `options`. @returns undefined if they don't contain it */
export function withoutPreload(options: string, preload: string): string | undefined {
  for (const path of [quote(preload), preload]) {
    for (const flag of ['--require=', '--require ', '-r ']) {
      const at = options.indexOf(flag + path);
      if (at < 0) continue;
      const before = options.slice(0, at).trimEnd();
      const after = options.slice(at + flag.length + path.length).trimStart();
      return before !== '' && after !== '' ? `${before} ${after}` : before + after;
    }
  }
  return undefined;
}
