// Sites: the places in user code that have a probe, with what the transformer knows about them. Only append to the lists.

import type { StoredValue } from './fields.ts';
import { Fields, type Values } from './fields.ts';

export const siteKinds = [
  'async function',
  'async generator',
  'await', // or a `return` whose value the function's caller gets only when it has settled
  'for await',
  'yield',
  'call', // a call that creates a task, such as `setTimeout(…)`, or that has a probe for an observation
  'error', // where an error was created, or another frame of a stack
  'ignored line',
  'ignored file',
  'result', // a call that lacks an `await` if it returns a promise
  'access', // an access of shared state, named after what it accesses
  'lock', // a call that acquires a lock, named like `pool.acquire()`
  'unused', // only in format 1, which stored some facts of a site as a further site
  'generator', // a synchronous one
] as const;
/** The syntax at a site. */
export type SiteKind = (typeof siteKinds)[number];

export const siteUses = [
  'dropped',
  'dropped in try',
  'used as value',
  'destructured', // or iterated. No probe surrounds the call, because V8 quotes it in error messages
  'predicate result', // a callback of `filter` or a similar method returns it
  'not returned', // dropped at the end of a callback whose result is awaited
  'returned in try', // from a `try` block with a `catch`
  'returned before cleanup', // although the call needs what a `finally` block releases
  'named callback', // the call ignores the results of a function that it gets by name, as `forEach(save)` does
  'awaited callback API', // awaited, although the call seems to report its end by a callback or an event
  'returned before disposal', // although the call needs a resource that `using` disposes
] as const;
export type SiteUse = (typeof siteUses)[number];

/** Awaits that could run at the same time. A `possible` one counts if the trace shows that its call only waited or read. */
export const awaitSteps = [
  'first step',
  'next step',
  'loop step',
  'rest of step',
  'possible loop step',
  'possible first step',
  'possible next step',
  'possible rest of step',
] as const;
export type AwaitStep = (typeof awaitSteps)[number];

/** The functions of JavaScript and Node.js whose calls have a site. */
export const builtins = [
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'nextTick',
  'then',
  'catch',
  'finally',
  'Promise',
  'all',
  'allSettled',
  'any',
  'race',
  'Atomics',
] as const;
export type Builtin = (typeof builtins)[number];

const types = {
  /** Of a call: the function that it calls. */
  builtin: builtins as typeof builtins,
  /** Of a call, or of the `await` of one: what happens to its result. */
  use: siteUses as typeof siteUses,
  step: awaitSteps as typeof awaitSteps,
  /** Of an `await` with a `step` or a `use`: the called function, as it is written. */
  callee: 'text',
  /** The event that an `await` or a promise waits for. Of a callback: the text that its call gets first, as in `on('data', …)`. */
  event: 'text',
  /** The function that a timer, an array method or a limiter calls, as it is written. */
  callback: 'text',
  /** Of a callback, or of a call with a `named callback`: the function that gets it, as it is written, such as `items.filter`. */
  passedTo: 'text',
  /** Of a `destructured` call: the async function that contains it. Of a `then`, `catch`, `finally` or use of a field: the function that does. */
  caller: 'text',
  /** Of a call: it is Node's promised timer, or its function catches all errors. `pause` is also the wait in a function such as `sleep`. */
  role: ['pause', 'catches errors'] as readonly ['pause', 'catches errors'],
  /** Of a `lock`: the method is `acquire`, or closes a pool. */
  lockMethod: ['acquire', 'close'] as readonly ['acquire', 'close'],
  /** Of a `lock`: it is a method of `this`. */
  isOwnMethod: 'flag',
  /** At an `await` of a call: the last name of the callee. */
  awaitedName: 'text',
  /** Of a `then` or `finally` on the result of a call: the called function, and how many lines above it is. */
  chainedTo: 'text',
  linesAbove: 'number',
  /** Of an async callback: the call that gets it comes from an installed package. */
  isPackageCallback: 'flag',
  /** Of a `then` or a timer without a `callback`: the name of its tasks, such as `then(checkPassword)`. */
  knownAs: 'text',
  /** Of a `then`, `catch` or `finally`: the function whose result its callback returns, and how many lines below that call is. */
  returnedCall: 'text',
  linesBelow: 'number',
  /** Of the first site in a record: the `contentKey` of its file on the disk. The tracer adds it when the file is loaded. */
  fileKey: 'text',
  /** Of a `yield` in a synchronous generator: it has no operand, or it is in a loop such as `while (true)`. The second also of `Atomics.wait`. */
  isBare: 'flag',
  isInEndlessLoop: 'flag',
  /** The names in the operand of such a `yield`, separated by commas. */
  mentions: 'text',
  /** It is a `yield*`. */
  delegates: 'flag',
  /** Of an `await`, a `new Promise` or a frame of a stack: the installed package that it calls. */
  calledPackage: 'text',
  /** Its file is in the `skipFiles` of its project. The tracer adds it. */
  isSkipped: 'flag',
  /** Of a timer without `knownAs`: the method that is all its callback calls, such as `bank.transfer`. */
  calledMethod: 'text',
  /** Of an `await`: each loop around it in its function counts toward its end. */
  isInCountedLoop: 'flag',
  /** Of an `await`: see resultUses.ts. It has a `position` if any of its function has uses. */
  resultUses: 'text',
  position: 'number',
  /** Of an `await`: its function has a loop around it. */
  isInLoop: 'flag',
  /** Of an `await`: identifies the `catch`, `finally`, `else`, or branch that ends with a jump, in which it is. */
  exitBlock: 'number',
  /** Of an async function: it returns the result of a call from such a block. */
  returnsFromExitBlock: 'flag',
  /** Of an async function: it fills or drains a list that other calls share. See transform/buffers.ts. */
  usesBuffer: 'flag',
  /** Of a `lock`: its release ends all holds that the task has from this site, as the disposal of a `DisposableStack` does. */
  releasesAll: 'flag',
  /** For a `lock`, it lists the variables and fields through which its job calls `resolve` or `reject`, separated by commas. */
  settles: 'text',
  /** A `new Promise` and a `then` in one file have the same number if only that `then` can settle that promise. */
  forwarding: 'number',
  /** An `await` has this if it gets the next item of a loop that nothing ends, as in `for (;;) handle(await queue.take())`. */
  takesNextItem: 'flag',
  /** A wait has this if its loop may be out of work there: the loop has no end, no code follows it, and no earlier wait has given the round an item. */
  mayIdle: 'flag',
  /** An `await` or a `then` has this if its function mentions its own name, and so may start itself again. */
  isInRecursion: 'flag',
} as const;

export type SiteFacts = Partial<Values<typeof types>>;
export const siteFields: Fields = new Fields(types);

/** Has only the facts that are set. */
export function decodeSiteFacts(values: readonly StoredValue[]): SiteFacts {
  return siteFields.decodeSparse(values, { site: Number, promise: Number });
}

export interface Site extends SiteFacts {
  /** Code in {@link siteKinds}. */
  readonly kind: number;
  /** Name of the function, or of the function that contains the site. For a call, the callee as written in the source; empty for an error. */
  readonly name: string;
  /** Starts at 1. */
  readonly line: number;
  /** Starts at 1, in UTF-16 code units. */
  readonly column: number;
  /** With `--variables`: the JSON of the function's `PlannedSpot`s. It is no part of the site's record. */
  readonly spots?: string;
  /** Of an async function: one of its parameters has the name of a secret. Only the tracer reads it. */
  readonly takesSecret?: true;
  /** In a file with a source map: where the first part of the name is declared. It is no part of the record either. */
  readonly namedAt?: { readonly line: number; readonly column: number };
}

/** `filter` for the name `items.filter` of a function. */
export function lastName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}
