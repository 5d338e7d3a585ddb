// Checks which command-line options Node.js was started with.

/**
 * Whether the thread was started with an option, on the command line or in NODE_OPTIONS. Configuration files are not considered.
 * @param name - the option as in the Node.js documentation, with dashes
 */
export function isStartedWith(name: string): boolean {
  const options = process.execArgv.concat(process.env.NODE_OPTIONS?.split(/\s+/) ?? []);
  // Node.js also accepts underscores instead of dashes.
  return options.some((option) => option.split('=', 1)[0]!.replaceAll('_', '-') === name);
}
