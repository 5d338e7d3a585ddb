// Splits source text into lines, with the same line terminators as V8.

/** The offset of the start of each line. */
export function lineStarts(source: string): number[] {
  const starts = [0];
  if (!source.includes('\r') && !source.includes('\u2028') && !source.includes('\u2029')) {
    for (let at = source.indexOf('\n'); at >= 0; at = source.indexOf('\n', at + 1)) starts.push(at + 1);
    return starts;
  }
  // Without a regular expression, whose last match the traced program could read.
  for (let at = 0; at < source.length; at++) {
    const unit = source.charCodeAt(at);
    if (unit === 0x0a || unit === 0x2028 || unit === 0x2029 || (unit === 0x0d && source.charCodeAt(at + 1) !== 0x0a)) starts.push(at + 1);
  }
  return starts;
}

/** The text of a line without its terminator. `line` counts from 1. */
export function lineAt(source: string, line: number): string {
  const starts = lineStarts(source);
  const start = starts[line - 1];
  if (start === undefined) return '';
  return source.slice(start, starts[line] ?? source.length).replace(/[\n\r\u2028\u2029]+$/, '');
}
