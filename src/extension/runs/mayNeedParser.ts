// Decides whether another parser could mend a failed import.

/** Only logs have a parser. `error`: the message of the command line. */
export function mayNeedParser(path: string, error: string): boolean {
  return error.includes('--parser') || /\.(?:log|txt|out)(?:\.gz)?$/.test(path);
}
