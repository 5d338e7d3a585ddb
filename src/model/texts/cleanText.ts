// Makes texts from a trace or from the file system safe to print and to show.

/**
 * Characters that control a terminal or change the writing direction, except tabs and line breaks. Lists the classes `Cc` and
 * `Bidi_Control`, because V8 needs a millisecond to look them up, which would delay the start of a program.
 */
const unsafe = /[^\t\n\r -~\u00a0-\uffff]|[\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/;
const everyUnsafe = new RegExp(unsafe, 'g');
/** Programs often print colors and links, and move the cursor. The forms of ECMA-48: control sequences, command strings, and the rest. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it removes
const escapeCodes = /\x1b(?:\[[0-?]*[ -/]*[@-~]|[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\)|(?![[\]PX^_])[ -/]*[0-~])/g;

/** Removes complete escape codes, and replaces other control characters. */
export function cleanText(text: string): string {
  return unsafe.test(text) ? text.replaceAll(escapeCodes, '').replaceAll(everyUnsafe, '\ufffd') : text;
}

/** Parses JSON with {@link cleanText} applied to each text. @throws SyntaxError */
export function parseCleanJson(json: string): unknown {
  return JSON.parse(json, (_name, value: unknown) => (typeof value === 'string' ? cleanText(value) : value));
}
