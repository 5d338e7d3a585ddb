// V8 keeps the source of a script, in half the memory if it is ASCII.

/**
 * esbuild leaves other characters in regular expressions, which have the same escapes, and in tagged templates. So `String.raw` may
 * have such a character only in the source of a regular expression, and no backslash may precede it.
 * @type {(code: string) => string}
 */
export function escapeToAscii(code) {
  return code.replaceAll(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
