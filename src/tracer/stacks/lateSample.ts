// Corrects a sample that V8 delayed until after a long native call, so that it shows the next call of a JavaScript function.

import type { ErrorPlace } from '../loading/errorPlaces.ts';
import { readFileSync } from '../patching/originalFs.ts';

export interface SampledPlace extends ErrorPlace {
  readonly callee: string;
}

const nativeCalls: readonly string[] = ['JSON.parse(', 'JSON.stringify(', 'structuredClone(', 'Sync('];
const maxLinesBack = 4;

/** `stack`: innermost first. @throws the Node.js system error if the source can't be read */
export function correctLateSample(stack: readonly SampledPlace[]): readonly SampledPlace[] {
  // A function that calls nothing has only just been entered.
  const callers = stack[0]?.callee === '' && stack.length > 1 ? stack.slice(1) : stack;
  const top = callers[0];
  if (top === undefined || top.callee.endsWith('Sync')) return callers;
  const lines = readFileSync(top.file, 'utf8').split('\n', top.line);
  for (let line = lines.length; line >= Math.max(1, top.line - maxLinesBack); line--) {
    const text = lines[line - 1]!;
    // The preceding lines belong to another function.
    if (text.startsWith('}')) break;
    if (nativeCalls.some((call) => text.includes(call)))
      return callers.with(0, { ...top, line, column: text.length - text.trimStart().length + 1 });
  }
  return callers;
}
