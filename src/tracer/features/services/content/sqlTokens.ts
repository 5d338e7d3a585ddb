// Splits SQL into tokens, and says so when the end of a literal or a comment depends on settings of the server.
//
//     a = 'it''s' -- why      word a, symbol =, literal it's
//     a = 'c:\' OR b = 'd'    in Postgres: word a, symbol =, unsure, because `standard_conforming_strings` decides where the literal ends
//
// It uses no regular expression, whose last match the program could read.

export type Dialect = 'Postgres' | 'MySQL' | 'MySQL without escapes' | 'SQLite';

/** `name`: a quoted identifier. `bytes`: a literal in hexadecimal digits. `opaque`: a literal whose value is not decoded. */
export type Token = 'word' | 'name' | 'symbol' | 'parameter' | 'number' | 'literal' | 'bytes' | 'opaque' | 'unsure' | 'end';

const symbols = '!#%&()*+,-./:;<=>?@[]^|~';
const controlEscapes: Readonly<Record<string, string>> = { b: '\b', n: '\n', r: '\r', t: '\t' };
const mysqlEscapes: Readonly<Record<string, string>> = { ...controlEscapes, 0: '\0', Z: '\x1a', '%': '\\%', _: '\\_' };
const postgresEscapes: Readonly<Record<string, string>> = { ...controlEscapes, f: '\f', '\\': '\\', "'": "'", '"': '"' };

export class SqlTokens {
  /** Of the current token. For a literal, its value. */
  text = '';
  /** Whether space or a comment precedes the current token. */
  isAfterSpace = false;
  readonly #sql: string;
  readonly #dialect: Dialect;
  readonly #isMysql: boolean;
  #at = 0;

  constructor(sql: string, dialect: Dialect) {
    this.#sql = sql;
    this.#dialect = dialect;
    this.#isMysql = dialect === 'MySQL' || dialect === 'MySQL without escapes';
  }

  next(): Token {
    const previousEnd = this.#at;
    if (!this.#skipSpace()) return 'unsure';
    const sql = this.#sql;
    const at = this.#at;
    this.isAfterSpace = at > previousEnd;
    if (at >= sql.length) return 'end';
    const code = sql.charCodeAt(at);
    const first = sql[at]!;
    if (isLetter(code)) return this.#readWord();
    if (isDigit(code) || (first === '.' && isDigit(sql.charCodeAt(at + 1)))) return this.#readNumber();
    if (first === "'" || (first === '"' && this.#isMysql)) return this.#readString(this.#dialect === 'MySQL');
    if (first === '"' || (first === '`' && this.#dialect !== 'Postgres')) return this.#readName(first);
    return this.#readSign(first);
  }

  #readSign(sign: string): Token {
    const next = this.#at + 1;
    if (this.#dialect === 'Postgres' && sign === '$') return this.#readDollar();
    if (this.#isMysql && sign === '?') return this.#take('parameter', next);
    if (this.#dialect === 'SQLite' && sign === '[') return this.#readName(']');
    if (this.#dialect === 'SQLite' && sign === '?') return this.#take('parameter', this.#endOf(isDigit, next));
    if (this.#dialect === 'SQLite' && ':@$'.includes(sign)) return this.#take('parameter', this.#endOf(isInWord, next));
    return symbols.includes(sign) ? this.#take('symbol', next) : 'unsure';
  }

  #take(token: Token, end: number): Token {
    this.text = this.#sql.slice(this.#at, end);
    this.#at = end;
    return token;
  }

  #endOf(belongs: (code: number) => boolean, start: number): number {
    let at = start;
    while (at < this.#sql.length && belongs(this.#sql.charCodeAt(at))) at++;
    return at;
  }

  /** Also skips comments. @returns false if it is unsure */
  #skipSpace(): boolean {
    const sql = this.#sql;
    while (this.#at < sql.length) {
      const first = sql[this.#at];
      if (isSpace(sql.charCodeAt(this.#at))) this.#at++;
      else if (first === '/' && sql[this.#at + 1] === '*') {
        if (!this.#skipBlockComment()) return false;
      } else if (first === '-' && sql[this.#at + 1] === '-') {
        // In MySQL, it is a comment only before a space.
        if (this.#isMysql && !isSpace(sql.charCodeAt(this.#at + 2))) return false;
        this.#skipLine();
      } else if (first === '#' && this.#isMysql) this.#skipLine();
      else break;
    }
    return true;
  }

  #skipLine(): void {
    const endsAtReturn = this.#dialect === 'Postgres';
    this.#at = this.#endOf((code) => code !== 10 && !(endsAtReturn && code === 13), this.#at);
  }

  /** Servers disagree on whether comments nest, and MySQL runs a comment that starts with `!` or `M!`. */
  #skipBlockComment(): boolean {
    const end = this.#sql.indexOf('*/', this.#at + 2);
    if (end < 0) return false;
    const comment = this.#sql.slice(this.#at + 2, end + 1);
    this.#at = end + 2;
    return !comment.includes('/*') && !comment.startsWith('!') && !comment.startsWith('M!');
  }

  #readWord(): Token {
    this.#take('word', this.#endOf(isInWord, this.#at));
    const isPrefix = this.#sql[this.#at] === "'" && (this.text.length === 1 || this.text[0] === '_');
    if (!isPrefix) return 'word';
    const prefix = this.text.toUpperCase();
    const token = this.#readString(this.#dialect === 'MySQL' || (this.#dialect === 'Postgres' && prefix === 'E'));
    // In Postgres, it is a string of bits.
    if (token === 'literal' && prefix === 'X' && this.#dialect !== 'Postgres') return 'bytes';
    return token === 'literal' && (prefix === 'X' || prefix === 'B') ? 'opaque' : token;
  }

  #readNumber(): Token {
    const sql = this.#sql;
    const end = this.#endOf(isInNumber, this.#at);
    const hasSignedExponent = (sql[end] === '-' || sql[end] === '+') && (sql[end - 1] === 'e' || sql[end - 1] === 'E');
    return this.#take('number', hasSignedExponent ? this.#endOf(isInNumber, end + 1) : end);
  }

  #readString(hasEscapes: boolean): Token {
    const sql = this.#sql;
    const quote = sql[this.#at]!;
    let token: Token = 'literal';
    let start = this.#at + 1;
    this.text = '';
    for (let at = start; at < sql.length; at++) {
      if (sql[at] !== quote && sql[at] !== '\\') continue;
      const following = sql[at + 1] ?? '';
      if (sql[at] === quote && following !== quote) return this.#endString(token, start, at);
      if (sql[at] === quote || hasEscapes) {
        const character = this.#unescape(following);
        if (character === undefined) token = 'opaque';
        this.text += sql.slice(start, at) + character;
        start = ++at + 1;
      } else if (following === quote && this.#dialect !== 'SQLite') break;
    }
    return 'unsure';
  }

  #unescape(character: string): string | undefined {
    return this.#isMysql ? (mysqlEscapes[character] ?? character) : postgresEscapes[character];
  }

  /** A word right after the quote is probably the rest of a value that was not escaped. */
  #endString(token: Token, start: number, end: number): Token {
    this.text += this.#sql.slice(start, end);
    this.#at = end + 1;
    return isInWord(this.#sql.charCodeAt(this.#at)) ? 'unsure' : token;
  }

  #readName(closing: string): Token {
    const end = this.#endOf(isInName, this.#at + 1);
    if (this.#sql[end] !== closing) return 'unsure';
    this.#take('name', end + 1);
    if (closing === ']') this.text = `"${this.text.slice(1, -1)}"`;
    return 'name';
  }

  /** Reads `$1` or `$tag$text$tag$`. */
  #readDollar(): Token {
    const sql = this.#sql;
    if (isDigit(sql.charCodeAt(this.#at + 1))) return this.#take('parameter', this.#endOf(isDigit, this.#at + 1));
    const start = this.#endOf((code) => isLetter(code) || isDigit(code), this.#at + 1) + 1;
    const tag = sql.slice(this.#at, start);
    const end = sql[start - 1] === '$' ? sql.indexOf(tag, start) : -1;
    if (end < 0) return 'unsure';
    this.text = sql.slice(start, end);
    this.#at = end + tag.length;
    return 'literal';
  }
}

function isSpace(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13);
}

/** Other letters than those of ASCII may be quotation marks, so they make a statement unsure unless they are in a quoted name. */
function isLetter(code: number): boolean {
  return (code >= 97 && code <= 122) || (code >= 65 && code <= 90) || code === 95;
}

function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

function isInWord(code: number): boolean {
  return isLetter(code) || isDigit(code) || code === 36;
}

function isInNumber(code: number): boolean {
  return isLetter(code) || isDigit(code) || code === 46;
}

/** Also a space, a dash, a dot, a colon and `>`, with which libraries name the columns of joins. */
function isInName(code: number): boolean {
  return isInWord(code) || code === 32 || code === 45 || code === 46 || code === 58 || code === 62 || code > 127;
}
