// Finds the files that statements of SQLite name. Only `ATTACH` and `VACUUM INTO` can open another file than that of their database.

interface Token {
  readonly kind: 'word' | 'text' | 'parameter' | 'symbol';
  /** A text has no quotes. A parameter without a name has its position, from 1. */
  readonly value: string;
}

/** The tokens of the expression that computes the name of a file. */
export type FileExpression = readonly Token[];

const tokenPattern =
  /--[^\n]*|\/\*.*?(?:\*\/|$)|(?<text>'(?:[^']|'')*'|"(?:[^"]|"")*")|(?<parameter>\?\d*|[:@$]\w+)|(?<word>\w+)|(?<symbol>`[^`]*`|\[[^\]]*\]|\|\||\S)/gs;

export function findFileExpressions(sql: string): readonly FileExpression[] {
  if (!/attach|vacuum/i.test(sql)) return [];
  return splitStatements(sql).flatMap((tokens) => {
    const indexOf = (word: string): number => tokens.findIndex((token) => isWord(token, word));
    if (isWord(tokens[0], 'vacuum')) return indexOf('into') < 0 ? [] : [tokens.slice(indexOf('into') + 1)];
    if (!isWord(tokens[0], 'attach') || indexOf('as') < 0) return [];
    return [tokens.slice(isWord(tokens[1], 'database') ? 2 : 1, indexOf('as'))];
  });
}

/** Undefined unless the expression only joins strings and parameters. `args` are those of the call that runs the statement. */
export function evaluateName(expression: FileExpression, args: readonly unknown[]): string | undefined {
  const isJoined = expression.every(({ value }, at) => at % 2 === 0 || value === '||');
  const parts = expression.filter((_, at) => at % 2 === 0).map((token) => readToken(token, args));
  return isJoined && parts.every((part) => typeof part === 'string') ? parts.join('') : undefined;
}

/** Undefined if that name opens no file for writing. It can be a URI. */
export function writablePathOf(name: string): string | undefined {
  if (!name.startsWith('file:')) return name === '' || name === ':memory:' ? undefined : name;
  const [, encoded = '', query] = /^file:(?:\/\/[^/]*)?([^?#]*)(?:\?([^#]*))?/s.exec(name)!;
  const mode = new URLSearchParams(query).getAll('mode').at(-1);
  const path = process.getBuiltinModule('node:querystring').unescape(encoded);
  return mode === 'ro' || mode === 'memory' || path === '' || path === ':memory:' ? undefined : path;
}

function splitStatements(sql: string): readonly (readonly Token[])[] {
  const statements: Token[][] = [[]];
  let position = 0;
  for (const { groups } of sql.matchAll(tokenPattern)) {
    const { text, parameter, word, symbol } = groups!;
    const tokens = statements.at(-1)!;
    if (symbol === ';') statements.push([]);
    else if (symbol !== undefined) tokens.push({ kind: 'symbol', value: symbol });
    else if (word !== undefined) tokens.push({ kind: 'word', value: word });
    else if (text !== undefined) tokens.push({ kind: 'text', value: unquote(text) });
    else if (parameter?.startsWith('?')) {
      position = Number(parameter.slice(1)) || position + 1;
      tokens.push({ kind: 'parameter', value: String(position) });
    } else if (parameter !== undefined) tokens.push({ kind: 'parameter', value: parameter });
  }
  return statements;
}

function unquote(text: string): string {
  const quote = text[0]!;
  return text.slice(1, -1).replaceAll(quote + quote, quote);
}

function isWord(token: Token | undefined, word: string): boolean {
  return token?.kind === 'word' && token.value.toLowerCase() === word;
}

/** better-sqlite3 also takes the parameters in arrays. Both libraries take named ones in an object, with or without their sign. */
function readToken({ kind, value }: Token, args: readonly unknown[]): unknown {
  if (kind !== 'parameter') return kind === 'text' ? value : undefined;
  const isNamed = (arg: unknown): boolean => typeof arg === 'object' && arg !== null && !ArrayBuffer.isView(arg);
  const given = args.flat();
  const position = Number(value);
  if (position > 0) return given.filter((arg) => !isNamed(arg))[position - 1];
  const named = given.find(isNamed) as Readonly<Record<string, unknown>> | undefined;
  return named?.[value] ?? named?.[value.slice(1)];
}
