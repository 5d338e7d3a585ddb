// Steps through the tokens of the shape of a SQL statement. A shape has no literals and no comments, so one pattern splits it.

export type SqlDialect = 'Postgres' | 'MySQL' | 'SQLite';

const tokenPattern = /"[^"]*"|`[^`]*`|[\w$]+|<=>|<->|[-#]>>?|::|<>|[<>!=]=|\|\||&&|@[>@]|<@|\?[|&]|!?~~?\*?|<<|>>|\S/g;

/** Without quotes, these are never taken for a column or an alias. */
const reserved: ReadonlySet<string> = new Set(
  `and as case cross else end except fetch for force from full group having ignore indexed inner intersect into join left limit lock natural \
not offset on or order returning right select set straight_join then union use using when where window with`.split(' '),
);

export class SqlCursor {
  readonly dialect: SqlDialect;
  readonly #tokens: readonly string[];
  #at = 0;

  constructor(shape: string, dialect: SqlDialect) {
    this.dialect = dialect;
    this.#tokens = shape.toLowerCase().match(tokenPattern) ?? [];
  }

  /** Empty after the end. */
  peek(ahead = 0): string {
    return this.#tokens[this.#at + ahead] ?? '';
  }

  next(): string {
    if (this.peek() === '') this.fail();
    return this.#tokens[this.#at++];
  }

  /** Takes the first of the phrases, such as `order by`, that comes next. */
  take(...phrases: readonly string[]): string | undefined {
    const first = this.peek();
    const found = phrases.find((phrase) => phrase.startsWith(first) && phrase.split(' ').every((word, at) => this.peek(at) === word));
    if (found !== undefined) this.#at += found.split(' ').length;
    return found;
  }

  /** Takes any number of them. */
  skip(...phrases: readonly string[]): void {
    while (this.take(...phrases));
  }

  expect(...phrases: readonly string[]): string {
    return this.take(...phrases) ?? this.fail();
  }

  fail(): never {
    throw new SyntaxError(`Unexpected token "${this.peek()}"`);
  }

  get isAtName(): boolean {
    return /^["`a-z_]/.test(this.peek()) && !reserved.has(this.peek());
  }

  get isAtInput(): boolean {
    return this.peek().startsWith('$');
  }

  /** Also a reserved word. */
  name(): string {
    if (!/^["`a-z_]/.test(this.peek())) this.fail();
    return this.next().replaceAll(/["`]/g, '');
  }

  /** The parts of `a.b.c` or `a.*`. */
  path(): readonly string[] {
    const parts = [this.name()];
    while (this.take('.')) parts.push(this.take('*') ?? this.name());
    return parts;
  }

  /** One or more, with commas between them. */
  list<Item>(parse: () => Item): Item[] {
    const items = [parse()];
    while (this.take(',')) items.push(parse());
    return items;
  }

  /** Any number, in parentheses. */
  enclosedList<Item>(parse: () => Item): Item[] {
    return this.enclosed(() => (this.peek() === ')' ? [] : this.list(parse)));
  }

  enclosed<Inner>(parse: () => Inner): Inner {
    this.expect('(');
    const inner = parse();
    this.expect(')');
    return inner;
  }

  /** For what has no bearing on rows, such as the frame of a window. */
  skipEnclosed(): void {
    this.expect('(');
    while (!this.take(')')) {
      if (this.peek() === '(') this.skipEnclosed();
      else this.next();
    }
  }
}
