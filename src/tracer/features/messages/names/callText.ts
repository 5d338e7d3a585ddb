// Reads from the source text of a call whether it builds a message or only passes one on. Keeps no literal.
//
// A parser would take longer to load than an election lasts. The result only chooses among the recorded calls, and is called presumed.

import { isDigit, isLetter, keywordOf } from './nameTexts.ts';

export interface CallText {
  /** Whether an argument is a literal or the result of a function, or a variable that was just declared as one. */
  readonly builds: boolean;
  /** What tells the message from others: `latestBlock` for `write(peer, latestBlock())`, `PING` for `send(encode(PING))`. Or empty. */
  readonly builder: string;
  /** The offset of a function that is passed to the call; −1 if there is none. */
  readonly callback: number;
}

/** So far a call is read, and a declaration is searched before it. */
const maxUnits = 600;
/** Their functions convert a message, and do not build one. */
const builtIns = [globalThis, JSON, Buffer, Object, Math, Date, Array.prototype, String.prototype, Map.prototype, Buffer.prototype];

interface Found {
  hasLiteral: boolean;
  callback: number;
  readonly calls: string[];
  readonly constants: string[];
  /** Such as `Kinds.Confirm`. */
  readonly members: string[];
  readonly variables: string[];
}

/** `at`: where V8 locates the call. `maxArguments`: the others are not read. */
export function readCall(source: string, at: number, maxArguments: number): CallText {
  let open = at;
  while (open < source.length && open < at + 100 && (isWordUnit(source[open]!) || '.#? '.includes(source[open]!))) open++;
  const found: Found = { hasLiteral: false, callback: -1, calls: [], constants: [], members: [], variables: [] };
  if (source[open] === '(') scan(source, open + 1, maxArguments, found);
  const { callback } = found;
  const before = source.slice(at > maxUnits ? at - maxUnits : 0, at);
  for (let index = 0, count = found.variables.length; index < count && found.calls.length === 0; index++) {
    const value = findValue(before, found.variables[index]!);
    if (value >= 0) scan(before, value, 1, found);
  }
  const { hasLiteral, calls, constants, members } = found;
  const builder = constants.length === 1 ? constants[0]! : members.length === 1 ? members[0]! : calls.length === 1 ? calls[0]! : '';
  return { builds: hasLiteral || calls.length > 0, builder, callback };
}

/** Reads up to `count` expressions, to the end of their list, or to a function. */
function scan(source: string, start: number, count: number, found: Found): void {
  let left = count;
  // By depth: whether the bracket is that of a built-in, and whether its first argument is over. The others are bounds or options.
  const isOfBuiltIn: boolean[] = [];
  const isOption: boolean[] = [];
  for (let at = start, depth = 0; at < source.length && at < start + maxUnits && depth >= 0 && left > 0; at++) {
    const unit = source[at]!;
    if (source.startsWith('=>', at) || source.startsWith('function', at)) {
      found.callback = at;
      return;
    }
    if (isLetter(unit)) at = readWord(source, at, isOption[depth] ? 0 : depth, found) - 1;
    else if (unit === '"' || unit === "'" || unit === '`') at = readText(source, at, found);
    else if (unit === '(' || unit === '[' || unit === '{') {
      isOfBuiltIn[++depth] = unit === '(' && isBuiltIn(wordBefore(source, at));
      isOption[depth] = false;
    } else if (unit === ',' && isOfBuiltIn[depth]) isOption[depth] = true;
    else if (unit === ')' || unit === ']' || unit === '}') depth--;
    else if (depth === 0 && (unit === ',' || unit === ';' || (unit === '\n' && count === 1 && at > start + 1))) left--;
    const isIndex = at > 0 && (isWordUnit(source[at - 1]!) || source[at - 1] === ']');
    if (unit === '{' || (unit === '[' && !isIndex) || isLastDigit(source, at)) found.hasLiteral = true;
  }
}

/** Of a number that is a whole argument. Any other number is a part of a computation, or an index. */
function isLastDigit(source: string, at: number): boolean {
  let start = at;
  while (isDigit(source[start] ?? '') || source[start] === ' ') start--;
  return isDigit(source[at]!) && '(,='.includes(source[start] ?? '-') && '),;'.includes(source[at + 1] ?? '-');
}

/** Returns its end. */
function readWord(source: string, start: number, depth: number, found: Found): number {
  let end = start;
  while (end < source.length && isWordUnit(source[end]!)) end++;
  const word = source.slice(start, end);
  const add = (to: string[]): unknown => word.length <= 40 && Reflect.set(to, to.length, word);
  if (source[end] === '(') {
    if (word !== 'async' && !isBuiltIn(word)) add(found.calls);
  } else if (word === keywordOf(word)) {
    // At the top level, it is more often a port than a type.
    if (depth > 0 && source[end] !== '.') add(found.constants);
  } else if (depth > 0 && isCapital(word[0]!) && source[start - 1] === '.' && source[end] !== '.') {
    const from = start - 1 - wordBefore(source, start - 1).length;
    if (isCapital(source[from]!) && end - from <= 40) found.members[found.members.length] = source.slice(from, end);
  } else if (source[start - 1] !== '.' && source[end] !== '.' && source[end] !== '[') add(found.variables);
  return end;
}

function wordBefore(source: string, end: number): string {
  let start = end;
  while (start > 0 && isWordUnit(source[start - 1]!)) start--;
  return source.slice(start, end);
}

/** Returns the offset of its last quote. A text without letters, such as a line break, is only a separator. */
function readText(source: string, start: number, found: Found): number {
  let at = start + 1;
  for (; at < source.length && at < start + maxUnits && source[at] !== source[start]; at++) {
    if (source[at] === '\\') at++;
    else if (source.startsWith('${', at) && source.includes('}', at)) at = source.indexOf('}', at);
    else found.hasLiteral ||= isLetter(source[at]!);
  }
  return at;
}

/** The offset of the value in the last `const name = ` of the text, unless a function starts after it; else −1. */
function findValue(text: string, name: string): number {
  const at = text.lastIndexOf(` ${name} = `);
  const isDeclared = text.endsWith('const', at) || text.endsWith('let', at) || text.endsWith('var', at);
  return at >= 0 && isDeclared && !text.includes('\n}', at) ? at + name.length + 4 : -1;
}

function isBuiltIn(word: string): boolean {
  for (let at = 0; at < builtIns.length; at++) if (word in builtIns[at]!) return true;
  return false;
}

function isCapital(unit: string): boolean {
  return unit >= 'A' && unit <= 'Z';
}

function isWordUnit(unit: string): boolean {
  return isLetter(unit) || isDigit(unit);
}
