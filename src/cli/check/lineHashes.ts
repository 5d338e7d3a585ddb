// The hashes by which GitHub code scanning recognizes a line of source code in later commits.

const windowLength = 100;
const base = 37n;
const endOfFile = '\uffff';

/**
 * The `primaryLocationLineHash` of each line, as the action `github/codeql-action/upload-sarif` computes it: a polynomial modulo 2⁶⁴ of
 * the 100 UTF-16 units from the start of the line, without spaces and tabs. Equal hashes are numbered. O(100 × lines).
 */
export function lineHashes(source: string): readonly string[] {
  const text = source.replaceAll(/\r\n?/g, '\n').replaceAll(/[ \t]/g, '') + endOfFile;
  const counts = new Map<bigint, number>();
  let start = 0;
  return text.split('\n').map((line) => {
    const hash = hashWindow(text, start);
    const count = (counts.get(hash) ?? 0) + 1;
    counts.set(hash, count);
    start += line.length + 1;
    return `${hash.toString(16)}:${count}`;
  });
}

/** Zeros follow the end of the text. */
function hashWindow(text: string, start: number): bigint {
  let hash = 0n;
  for (let at = start; at < start + windowLength; at++) hash = BigInt.asUintN(64, hash * base + BigInt(text.charCodeAt(at) || 0));
  return hash;
}
