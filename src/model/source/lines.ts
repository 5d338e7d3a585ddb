// Splits source text into lines, with the same line terminators as V8.

/** The offset of the start of each line. */
export function lineStarts(source: string): number[] {
  const starts = [0];
  for (const ending of source.matchAll(/\r\n|[\n\r\u2028\u2029]/g)) starts.push(ending.index + ending[0].length);
  return starts;
}

/** The text of a line without its terminator. `line` counts from 1. */
export function lineAt(source: string, line: number): string {
  const starts = lineStarts(source);
  const start = starts[line - 1];
  if (start === undefined) return '';
  return source.slice(start, starts[line] ?? source.length).replace(/[\n\r\u2028\u2029]+$/, '');
}
