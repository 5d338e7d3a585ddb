// Finds the line where a program starts, with regular expressions instead of a parser, which would be too slow for a code lens.
//
// Assumes that top-level code is not indented, and that definitions start with a keyword.

import { testCalls, testRunners } from '../../model/testRunners.ts';

/** A file for `node:test` also runs as a program. */
const needsRunner = new Set([...testRunners.filter(({ script }) => script !== null).map(({ module }) => module), 'bun:test']);
/** Patterns that identify a file as a program, from the most to the least reliable. */
const guards = /^\s*(?:\}\s*else\s+)?if\s*\(.*(?:require\.main\s*===?\s*module|module\s*===?\s*require\.main|import\.meta\.main)\b/;
const awaits = /^(?:(?:export\s+)?(?:const|let|var)\b[^=]*=\s*|[\w$.[\]]+\s*=\s*|void\s+)?await\b|^for\s+await\b/;
const calls =
  /^(?:void\s+)?(?!(?:if|for|while|switch|catch|function|class|return|throw|import|export|super|with)\b)[\w$]+(?:\.[\w$]+)*\s*(?:<[^()]*>)?\(/;
const invoked = /^[;!+]?\((?:async\b|function\b|\(\s*\)\s*=>|\(\)\s*=>)/;
const tests = new RegExp(`^(?:${testCalls.test}|${testCalls.suite}|${testCalls.setup}|${testCalls.teardown}|jest|vi)\\b`);
/** Calls that only define or configure something. */
const registrations =
  /^(?:require|define|Object\.(?:defineProperty|assign|freeze|setPrototypeOf)|customElements\.define|dotenv\.config|process\.(?:on|once))\s*\(/;

/** A file without top-level code in its first lines is probably not a program. */
const maxScannedLines = 5000;

/**
 * Returns the line, from 0, where a program starts; null if the file only contains definitions. O(n) in the length of the text.
 * @param text - the content of a JavaScript or TypeScript file
 */
export function findEntry(text: string): number | null {
  const lines = text.split(/\r?\n/, maxScannedLines);
  const isInside = new Uint8Array(lines.length);
  markEnclosedLines(lines, isInside);
  const first = (isMatch: (line: string) => boolean): number => lines.findIndex((line, at) => isInside[at] === 0 && isMatch(line));
  const guard = first((line) => guards.test(line));
  if (guard >= 0) return guard;
  const isOfTests = [...text.matchAll(/\bfrom\s+['"]([^'"]+)['"]/g)].some(([, module]) => needsRunner.has(module!));
  const effect = first(
    (line) => awaits.test(line) || invoked.test(line) || (calls.test(line) && !tests.test(line) && !registrations.test(line)),
  );
  if (effect >= 0 && !isOfTests) return effect;
  return lines[0]?.startsWith('#!') ? 0 : null;
}

/** Sets `isInside` for lines that start inside a comment or a template literal. Regular expressions and nested templates can mislead it. */
function markEnclosedLines(lines: readonly string[], isInside: Uint8Array): void {
  let end: '*/' | '`' | null = null;
  lines.forEach((line, at) => {
    isInside[at] = end === null ? 0 : 1;
    for (let from = 0; from < line.length;) {
      if (end !== null) {
        const found = indexOfUnescaped(line, end, from);
        if (found < 0) return;
        from = found + end.length;
        end = null;
        continue;
      }
      const opening = /\/\/|\/\*|`|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"/g;
      opening.lastIndex = from;
      const found = opening.exec(line);
      if (found === null || found[0] === '//') return;
      from = opening.lastIndex;
      if (found[0] === '/*') end = '*/';
      else if (found[0] === '`') end = '`';
    }
  });
}

function indexOfUnescaped(line: string, end: string, from: number): number {
  let at = line.indexOf(end, from);
  while (end === '`' && at > 0 && line[at - 1] === '\\') at = line.indexOf(end, at + 1);
  return at;
}
