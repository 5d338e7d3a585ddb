// Reads the name of a function from its original source, because a minifier can drop it without leaving it in the source map.

const identifier = '[\\p{ID_Start}$_][\\p{ID_Continue}$]*';
const declaration = new RegExp(`^async\\s+function[\\s*]+(${identifier})`, 'u');
const assignment = new RegExp(`\\b(?:const|let|var)\\s+(${identifier})\\s*(?::[^=]*)?=\\s*$`, 'u');
const inlinedCall = new RegExp(`^(?!async\\b)(${identifier})\\(`, 'u');
/** The original source can be minified too. */
const maxContext = 200;

/**
 * For the position to which the start of an async function maps. Undefined if the text there does not name it.
 * @param isCalledAtOnce - a function with one caller can have been inlined, and then maps to that call
 */
export function declaredNameAt(line: string, column: number, isCalledAtOnce: boolean): string | undefined {
  const before = line.slice(Math.max(0, column - 1 - maxContext), column - 1);
  const after = line.slice(column - 1, column - 1 + maxContext);
  if (/^async\b/.test(after)) return (declaration.exec(after) ?? assignment.exec(before))?.[1];
  return isCalledAtOnce ? inlinedCall.exec(after)?.[1] : undefined;
}
