// Parses the text of a JSON file that a user has written.

/** Skips a byte order mark, as npm and Node.js do. The caller checks the shape of the result. @throws SyntaxError */
export function parseJsonFile<Value = unknown>(text: string): Value {
  return JSON.parse(text.replace(/^\ufeff/, '')) as Value;
}
