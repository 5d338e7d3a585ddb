// Spots: the statements and expressions that have a probe under `--variables`. Only append to the lists and the fields.
//
// The spots of a function are numbered in the order in which they are evaluated, so an operand precedes the expression that uses it.

import type { Values } from './fields.ts';

export const spotRoles = [
  'enter', // the start of a call, of a file's top-level code, or of the initial value of a field
  'exit',
  'statement',
  'pass', // the start of a pass through a loop
  'parameter',
  'declaration',
  'item', // a loop gives its variable a value
  'caught',
  'setVariable',
  'setField',
  'deleteField',
  'variable',
  'field',
  'import',
  'this',
  'call',
  'await',
  'literal',
  'computed', // any other expression
] as const;
export type SpotRole = (typeof spotRoles)[number];

/** What the code around an expression does with its value. */
export const spotUses = [
  'operand',
  'holder',
  'key',
  'argument',
  'member', // it becomes a field or an element of a literal
  'iterated',
  'awaited',
  'yielded',
  'returned',
  'thrown',
  'tested',
  'dropped',
] as const;
export type SpotUse = (typeof spotUses)[number];

/** Whether a method of a map returns an entry, which it first inserts if it is missing. */
export function isUpsert(method: string): boolean {
  return method === 'getOrInsert' || method === 'getOrInsertComputed';
}

/** The methods of arrays, maps and sets that change them, and `Object.assign`. */
export const changingMethods = [
  'set',
  'add',
  'delete',
  'clear',
  'push',
  'unshift',
  'pop',
  'shift',
  'splice',
  'sort',
  'reverse',
  'fill',
  'copyWithin',
  'assign',
] as const;
export type ChangingMethod = (typeof changingMethods)[number];

export const valueShapes = ['none', 'primitive', 'masked', 'object', 'array', 'map', 'set', 'promise', 'function', 'missed'] as const;
/** `none`: the spot has no value. `missed`: the spot has run at least once since the record before, and its value has no record. */
export type ValueShape = (typeof valueShapes)[number];

/** Every function has these two. No field refers to the first, so 0 stands for "none" there. */
export const enterSpot = 0;
export const exitSpot = 1;

/** The scope of the variables that no file declares. The ids of calls and passes are greater. */
export const globalScope = 1;

/** The fields that are "a spot" hold the index of one in the same function. */
export const spotFields = {
  index: 'number',
  role: spotRoles as typeof spotRoles,
  use: spotUses as typeof spotUses,
  /** The expression without its literals and arguments, such as `cache.get(…)`. For `enter`, the name of the function. */
  name: 'text',
  line: 'number',
  column: 'number',
  /** A spot: the operands are those from this one up to the spot itself. */
  first: 'number',
  /** The name of the variable, or of the field or method unless it is computed. For `import`, the exported name. */
  key: 'text',
  /** A spot: the object of a field or a method, or the value that a pattern or a loop takes apart. */
  holder: 'number',
  /** A spot: the computed key of a field, or the first argument of a method. */
  keySpot: 'number',
  /** Tells the variables or private fields of one name apart: the offset of the block or class that declares it, plus 1. */
  block: 'number',
  /** From 1: the position of an argument or a parameter. */
  position: 'number',
  /** The key of a `member`, or the one from which a pattern takes a variable. `…` if it is nested or computed. */
  memberKey: 'text',
  /** A spot: the first operand of the call that gets this argument. */
  callFirst: 'number',
  /** After this spot, a method of this name is called. `receiver` and `methodKey` are spots: its object and its first argument. */
  method: 'text',
  receiver: 'number',
  methodKey: 'number',
  /** Of `enter`. */
  isAsync: 'flag',
  /** Empty if it is the file of the function. A bundle joins the top-level code of several. */
  file: 'text',
  /** An operator has made the value, so it is no copy of an equal operand. */
  isDerived: 'flag',
  /** Where a variable of an inner block gets its first value: the first and the last character of that block. */
  fromLine: 'number',
  fromColumn: 'number',
  toLine: 'number',
  toColumn: 'number',
  /** Of an argument: the last name of what is called, or `constructor`. */
  callee: 'text',
  /** The installed package from which the root of the expression is imported, as `axios` is for `axios.get(…)`. */
  packageName: 'text',
  /** How a comparison, a negation or a difference follows from its operands. See formulas.ts. */
  formula: 'text',
  /** Of a test, a spot: the last one within its `if` or `switch`. */
  lastInBranches: 'number',
  /** Of a test that also decides about the rest of its function: that of a loop, or one with a branch that jumps or throws. */
  canLeave: 'flag',
  /** Of a test that also decides about its callers, because a branch throws. */
  canThrow: 'flag',
  /** Of a statement within a `catch` block. */
  isInCatch: 'flag',
  /** Of a call with several arguments: the last one is a text of the source, which has no spot. */
  endsWithText: 'flag',
} as const;

export type SpotFacts = Values<typeof spotFields>;

/** Whether the preview of an object leaves out its members, because the code does not look at them there. */
export function isBrief({ role, use }: Pick<SpotFacts, 'role' | 'use'>): boolean {
  return use === 'dropped' || use === 'awaited' || (use === 'holder' && role !== 'await' && role !== 'call');
}

/** What the transformer tells the tracer. It leaves out the fields that are not set. */
export type PlannedSpot = Pick<SpotFacts, 'index' | 'role' | 'use' | 'line' | 'column'> &
  Partial<SpotFacts> & {
    /** A name in the source says that the value is a secret. */
    readonly isSecret?: boolean;
    /** For `count++`: what is added to the value of the expression to get the one that was written. */
    readonly step?: number;
  };
