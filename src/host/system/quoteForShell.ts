// Quotes an argument of a command that the user may paste into a shell.

/** In single quotes, POSIX shells and PowerShell expand nothing. */
export function quoteForShell(argument: string, platform: NodeJS.Platform = process.platform): string {
  const isPlain = platform === 'win32' ? /^[\w./:=\\-]+$/ : /^[\w./:=@-]+$/;
  return isPlain.test(argument) ? argument : `'${argument.replaceAll("'", platform === 'win32' ? "''" : "'\\''")}'`;
}
