// Finds the NODE_OPTIONS that a `node` command would read from its `--env-file`.
// Node.js ignores those if the environment already has NODE_OPTIONS, and the tracer sets this variable.

const node = /(?:^|[\\/])node(?:\.exe)?$/i;

/**
 * @param command - program and arguments. Node.js accepts `--env-file` anywhere before `--`, even after the path of the script
 * @param readNodeOptions - returns NODE_OPTIONS from the file at `path`, or undefined if it sets none or can't be read
 * @returns the value from the last file that sets NODE_OPTIONS; undefined if there is none, or if the program is not `node`
 */
export function optionsFromEnvFiles(command: readonly string[], readNodeOptions: (path: string) => string | undefined): string | undefined {
  if (!node.test(command[0] ?? '')) return undefined;
  let options: string | undefined;
  for (let index = 1; index < command.length && command[index] !== '--'; index++) {
    const found = /^--env-file(?:-if-exists)?(?:=(.*))?$/s.exec(command[index]!);
    if (found === null) continue;
    const path = found[1] ?? command[index + 1];
    if (path !== undefined) options = readNodeOptions(path) ?? options;
  }
  return options;
}
