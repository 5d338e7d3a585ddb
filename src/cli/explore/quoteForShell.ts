// Quotes an argument of a command that the user may paste into a shell.

/** In single quotes, POSIX shells and PowerShell expand nothing. */
export function quoteForShell(argument: string): string {
  const isPlain = process.platform === 'win32' ? /^[\w./:=\\-]+$/ : /^[\w./:=@-]+$/;
  return isPlain.test(argument) ? argument : `'${argument.replaceAll("'", process.platform === 'win32' ? "''" : "'\\''")}'`;
}
