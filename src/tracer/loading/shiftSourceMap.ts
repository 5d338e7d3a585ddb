// Adapts an inline source map to the edits of its file. A debugger sets breakpoints through it, and tsx compiles a file to a single line.

import { type ColumnEdits, editedColumn } from '../../model/source/columnEdits.ts';
import type { Edit } from '../../model/source/edits.ts';

const inlineMap = /^(\/\/# sourceMappingURL=data:application\/json[^,\n]*;base64,)([\w+/=]+)(?:\s|\/\/.*(?:\n|$))*$/;
const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** The first number of a segment, which is the distance from the previous generated column: digits that continue, then one that ends. */
const firstNumber = /(?<=^|,)[g-z0-9+/]*[A-Za-f]/g;

/** Returns the edit that replaces the map; undefined unless the source ends with a valid inline map. */
export function shiftSourceMap(source: string, columns: ColumnEdits): Edit | undefined {
  const start = source.lastIndexOf('//# sourceMappingURL=');
  const comment = inlineMap.exec(source.slice(start));
  if (comment === null) return undefined;
  try {
    const map = JSON.parse(Buffer.from(comment[2]!, 'base64').toString()) as { readonly mappings: string };
    const lines = map.mappings.split(';').map((segments, index) => shiftLine(segments, index + 1, columns));
    const text = Buffer.from(JSON.stringify({ ...map, mappings: lines.join(';') })).toString('base64');
    return { at: start + comment[1]!.length, remove: comment[2]!.length, text };
  } catch {
    return undefined;
  }
}

function shiftLine(segments: string, line: number, columns: ColumnEdits): string {
  let original = 1;
  let edited = 1;
  return segments.replace(firstNumber, (distance) => {
    const previous = edited;
    original += decodeVlq(distance);
    edited = editedColumn(columns, line, original);
    return encodeVlq(edited - previous);
  });
}

function decodeVlq(text: string): number {
  const bits = text.split('').reduceRight((sum, digit) => sum * 32 + (digits.indexOf(digit) & 31), 0);
  return bits & 1 ? -(bits >>> 1) : bits >>> 1;
}

function encodeVlq(value: number): string {
  let bits = value < 0 ? 1 - value * 2 : value * 2;
  let text = '';
  for (; bits >= 32; bits >>>= 5) text += digits[32 + (bits & 31)];
  return text + digits[bits];
}
