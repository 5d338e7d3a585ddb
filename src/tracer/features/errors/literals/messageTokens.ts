// Splits the message of an error into words and signs.

export interface Token {
  readonly text: string;
  /** `delimiter`: a sign that separates the values in a message. `joiner`: one that can be within a value. Any other sign is a `word`. */
  readonly kind: 'word' | 'delimiter' | 'joiner';
  /** The whitespace before it. */
  readonly space: string;
  /** Its position in {@link TokenizedMessage.line}. */
  readonly start: number;
  readonly end: number;
}

export interface TokenizedMessage {
  /** The message with one space for each run of whitespace. */
  readonly line: string;
  readonly tokens: readonly Token[];
}

/** Scripts without spaces have a token for each character. A number is apart from its unit, as in `30ms`, and from the `$` of a parameter. */
const token =
  /(\s*)(?:(["'`:,;()[\]{}=<>|!?/\\\u3001\u3002\uff0c\uff1a]|\.(?![\w$]))|([.-])|((?<=\s)\d+(?=[a-z]{1,2}\b)|\$(?=\d)|[\w$\u00c0-\u024f\u0370-\u0dff]+(?:'[A-Za-z]+)?|\S))/g;

export function tokenize(message: string): TokenizedMessage {
  const tokens: Token[] = [];
  let line = '';
  for (const { 1: space = '', 2: delimiter, 3: joiner, 4: word } of message.trim().matchAll(token)) {
    if (space !== '') line += ' ';
    const text = delimiter ?? joiner ?? word!;
    tokens.push({ text, kind: kindOf(delimiter, joiner), space, start: line.length, end: line.length + text.length });
    line += text;
  }
  return { line, tokens };
}

function kindOf(delimiter: string | undefined, joiner: string | undefined): Token['kind'] {
  if (delimiter !== undefined) return 'delimiter';
  return joiner === undefined ? 'word' : 'joiner';
}
