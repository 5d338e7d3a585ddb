// Detects commands where Node's permission model denies access to the tracer's preload.

const evaluation = /^(?:-e|-p|-pe|-i|--eval|--print|--interactive)(?:=|$)/;
const permission = /^--(?:experimental-)?permission$/;

/**
 * Returns whether a command combines the permission model with code from the command line, such as `node --permission -e …`.
 * Node.js then denies reading the preload, and the program would fail before its first line. For a script file, it allows reading
 * both the file and its preloads.
 * May return true for commands that only look similar; these run untraced.
 * @param command - program and arguments; the script of a shell command is split into words
 * @param nodeOptions - NODE_OPTIONS in the environment of the command
 */
export function refusesPreload(command: readonly string[], nodeOptions: string | null | undefined): boolean {
  const args = command.flatMap((argument, index) => (isScript(command, index) ? argument.split(/[\s"']+/) : [argument]));
  if (!args.some((argument) => evaluation.test(argument))) return false;
  return [...args, ...(nodeOptions ?? '').split(/\s+/)].some((argument) => permission.test(argument));
}

/** Whether the argument at `index` is the script of a shell command, as in `sh -c` or `cmd /c`. */
function isScript(command: readonly string[], index: number): boolean {
  return command[index - 1] === '-c' || command[index - 1]?.toLowerCase() === '/c';
}
