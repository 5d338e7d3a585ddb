// Parses the text of a JSON file that a user has written.

/** Skips a byte order mark, as npm and Node.js do. The caller checks the shape of the result. @throws SyntaxError */
export function parseJsonFile<Value = unknown>(text: string): Value {
  return JSON.parse(withoutByteOrderMark(text)) as Value;
}

export function withoutByteOrderMark(text: string): string {
  return text.replace(/^\ufeff/, '');
}

/** Says what a file has instead of a JSON object, to follow the word "found". `text` was decoded as UTF-8. */
export function describeInvalidJson(text: string): string {
  if (/^\ufffd{2}.?\0|^\{\0|^\0\{/s.test(text)) return 'UTF-16; save it as UTF-8';
  const signs = text.replaceAll(/\\./g, '').replaceAll(/"[^"]*"?/g, '');
  const isOpen = /^\s*\{/.test(signs) && signs.split('{').length > signs.split('}').length;
  return isOpen ? 'no valid JSON, because the file is cut off' : 'no valid JSON';
}
