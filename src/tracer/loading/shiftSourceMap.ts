// Adapts an inline source map to the edits of its file. A debugger sets breakpoints through it, and tsx compiles a file to a single line.

import { type ColumnEdits, editedColumn } from '../../model/source/columnEdits.ts';
import type { Edit } from '../../model/source/edits.ts';
import { withLibraries } from './libraries.ts';

const inlineMap = /^(\/\/# sourceMappingURL=data:application\/json[^,\n]*;base64,)([\w+/=]+)(?:\s|\/\/.*(?:\n|$))*$/;

/** Returns the edit that replaces the map; undefined unless the source ends with a valid inline map. */
export function shiftSourceMap(source: string, columns: ColumnEdits): Edit | undefined {
  const start = source.lastIndexOf('//# sourceMappingURL=');
  const comment = inlineMap.exec(source.slice(start));
  if (comment === null) return undefined;
  try {
    const map = JSON.parse(Buffer.from(comment[2]!, 'base64').toString()) as { readonly mappings: string };
    const lines = withLibraries(({ decodeMappings }) => decodeMappings(map.mappings));
    for (const [index, segments] of lines.entries())
      for (const segment of segments) segment[0] = editedColumn(columns, index + 1, segment[0] + 1) - 1;
    const mappings = withLibraries(({ encodeMappings }) => encodeMappings(lines));
    const text = Buffer.from(JSON.stringify({ ...map, mappings })).toString('base64');
    return { at: start + comment[1]!.length, remove: comment[2]!.length, text };
  } catch {
    return undefined;
  }
}
