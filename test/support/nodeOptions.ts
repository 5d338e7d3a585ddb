// Adds to NODE_OPTIONS. Replacing the variable would drop the startup snapshot of the tests, which doubles the cost of each process.

export function withNodeOptions(options: string): string {
  return `${process.env.NODE_OPTIONS ?? ''} ${options}`.trim();
}
