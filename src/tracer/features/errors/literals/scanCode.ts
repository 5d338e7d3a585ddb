// Finds the string literals and the identifiers of JavaScript or TypeScript, a portion at a time.
//
// A parser would take many times as long, and could not pause. Without one, a regular expression can be taken for a division. The scan
// then mixes up code and strings, usually until the end of that line. Either is code, so no data can be taken for a literal.

export interface CodeVisitor {
  /** Gets a string, or the text between two substitutions of a template, with its escapes. */
  literal(text: string): void;
  /** Without it, the scan skips identifiers. */
  readonly identifier?: ((name: string) => void) | undefined;
}

const signs = /["'`/{}]/g;
const signsAndNames = /["'`/{}]|[A-Za-z_$][\w$]*/g;
const lineComment = /\/\/.*/y;
/** The patterns for texts repeat runs of characters, because V8 needs stack space for each repetition. */
const strings = { '"': /"[^"\\\n]*(?:\\[\s\S][^"\\\n]*){0,999}"/y, "'": /'[^'\\\n]*(?:\\[\s\S][^'\\\n]*){0,999}'/y };
const templateText = /[^`\\$]*(?:(?:\\[\s\S]|\$(?!\{))[^`\\$]*){0,999}/y;
const regularExpression = /(?<=(?:[(,=:[!&|?;{>]|\breturn)\s{0,40})\/(?:[^/\\[\n]|\\.|\[(?:[^\]\\\n]|\\.){0,200}\]){1,400}\//y;

export class CodeScanner {
  readonly #source: string;
  readonly #visitor: CodeVisitor;
  /** For each open brace, whether it starts a substitution of a template. */
  readonly #braces: boolean[] = [];
  #position = 0;

  constructor(source: string, visitor: CodeVisitor) {
    this.#source = source;
    this.#visitor = visitor;
  }

  get isDone(): boolean {
    return this.#position >= this.#source.length;
  }

  /** Scans about `length` further characters. @returns how many it has scanned */
  scan(length: number): number {
    const start = this.#position;
    const pattern = this.#visitor.identifier === undefined ? signs : signsAndNames;
    while (!this.isDone && this.#position - start < length) {
      pattern.lastIndex = this.#position;
      const match = pattern.exec(this.#source);
      this.#position = match === null ? this.#source.length : this.#readToken(match[0], match.index);
    }
    return this.#position - start;
  }

  /** @returns the position after the token */
  #readToken(token: string, at: number): number {
    switch (token) {
      case '"':
      case "'":
        return this.#readString(strings[token], at);
      case '`':
        return this.#readTemplateText(at + 1);
      case '/':
        return this.#skipSlash(at);
      case '{':
        this.#braces.push(false);
        return at + 1;
      case '}':
        return this.#braces.pop() === true ? this.#readTemplateText(at + 1) : at + 1;
      default:
        this.#visitor.identifier?.(token);
        return at + token.length;
    }
  }

  #readString(pattern: RegExp, at: number): number {
    const end = this.#endOf(pattern, at);
    if (end === undefined) return at + 1;
    this.#visitor.literal(this.#source.slice(at + 1, end - 1));
    return end;
  }

  #readTemplateText(start: number): number {
    const end = this.#endOf(templateText, start) ?? start;
    this.#visitor.literal(this.#source.slice(start, end));
    if (this.#source[end] === '`') return end + 1;
    if (!this.#source.startsWith('${', end)) return end < this.#source.length - 1 ? this.#readTemplateText(end) : this.#source.length;
    this.#braces.push(true);
    return end + '${'.length;
  }

  #skipSlash(at: number): number {
    if (this.#source[at + 1] !== '*') return this.#endOf(lineComment, at) ?? this.#endOf(regularExpression, at) ?? at + 1;
    const end = this.#source.indexOf('*/', at + 2);
    return end < 0 ? this.#source.length : end + 2;
  }

  #endOf(pattern: RegExp, at: number): number | undefined {
    pattern.lastIndex = at;
    return pattern.test(this.#source) ? pattern.lastIndex : undefined;
  }
}
