// Splits the edits of a file by async function, in the form that V8's live edit needs.

import { runtimeGlobal } from '../../model/contract/launch.ts';
import type { Edit, Instrumentation } from '../../model/source/edits.ts';

export interface FunctionEdits {
  readonly name: string;
  /** Includes those of nested functions. Empty if the function can't be replaced. */
  readonly edits: readonly Edit[];
}

const taskStart = `const ${runtimeGlobal}c=`;
const taskEnd = `${runtimeGlobal}.x(`;

/** Returns the outermost async functions. Edits outside of them are dropped. */
export function splitByFunction(source: string, { edits, sites }: Instrumentation): readonly FunctionEdits[] {
  const functions: FunctionEdits[] = [];
  let depth = 0;
  let first = 0;
  edits.forEach(({ text }, index) => {
    if (depth === 0) first = index;
    depth += text.split(taskStart).length - text.split(taskEnd).length;
    if (depth > 0 || !text.includes(taskEnd)) return;
    const start = edits[first]!;
    const earlierSites = start.text.split(taskStart)[0]!.split('\0').length - 1;
    functions.push({ name: sites[start.sites![earlierSites]!]!.name, edits: moveInward(source, edits.slice(first, index + 1)) });
  });
  return functions;
}

/**
 * Moves the first and the last edit away from the lines with the braces of the function. V8 compares lines, and silently keeps the
 * old code if it doesn't find the start and the end of a function again.
 */
function moveInward(source: string, edits: readonly Edit[]): readonly Edit[] {
  const [first, last] = [edits[0]!, edits.at(-1)!];
  const body = source.slice(first.at, last.at);
  const lines = body.split(/(?=\r\n|(?<!\r)\n)/);
  const opening = /^[ \t]*\r?\n/.exec(body)?.[0];
  const closing = lines.at(-1)!;
  if (opening === undefined || body.trim() === '' || closing.trim() !== '' || lines.at(-2)!.includes('//')) return [];
  return [{ ...first, at: first.at + opening.length }, ...edits.slice(1, -1), { ...last, at: last.at - closing.length }];
}
