// Follows the tests of Jest 29 and 30 through the globals of jest-circus, its default test runner.

import { observeInstance } from '../../base/patch.ts';
import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import { observeProperty } from './observe.ts';
import type { TestRecorder } from './testRecorder.ts';

interface Block {
  readonly name: string;
  readonly parent?: Block;
  readonly mode?: 'skip' | 'only' | 'todo';
}

interface JestTest extends Block {
  readonly invocations: number;
  /** An entry can be a pair: what the test has thrown, and an error that was created where the test is defined. */
  readonly errors: readonly unknown[];
}

interface JestState {
  readonly currentlyRunningTest: JestTest | null;
  readonly unhandledErrors: unknown[];
  readonly hasFocusedTests: boolean;
  readonly testNamePattern?: RegExp | null;
}

interface JestEvent {
  readonly name: string;
  readonly test: JestTest;
}

type Handler = (event: JestEvent, state: JestState) => unknown;
type Listener = (test: JestTest) => void;

const watchedHandlers = new WeakSet<object>();

export function watchJest(globals: object, tests: TestRecorder): void {
  const start = (test: JestTest): void => {
    const matchers: unknown = Reflect.get(globals, Symbol.for('$$jest-matchers-object'));
    tests.enterFile(dataProperty(dataProperty(matchers, 'state'), 'testPath'));
    tests.start(test, titlesOf(test));
  };
  const end = (test: JestTest): void => {
    const failure = test.invocations <= Number(Reflect.get(globals, Symbol.for('RETRY_TIMES'))) ? 'retried' : 'failed';
    tests.end(test, test.errors.length === 0 ? 'succeeded' : failure, errorOf(test.errors[0], globals));
  };
  // An error that the test already has is read at once, because the next handler drops its place.
  const endIfFailed = (test: JestTest): void => {
    if (test.errors.length > 0) end(test);
  };
  const state = getSymbolProperty(globals, 'JEST_STATE_SYMBOL') as JestState | undefined;
  if (state !== undefined) watchAfterAll(state.unhandledErrors, globals, tests);
  const handlers: Handler[] | undefined = Reflect.get(globals, Symbol.for('EVENT_HANDLERS'));
  const skip = (test: JestTest): void => {
    if (isSkipped(test) && matchesPattern(test, state?.testNamePattern)) tests.skip(titlesOf(test));
  };
  if (handlers !== undefined) return watchEvents(handlers, { test_start: skip, test_started: start, test_done: endIfFailed }, end);
  // Jest 29 keeps its handlers private.
  if (state === undefined) return;
  observeProperty(state, 'currentlyRunningTest', (test, previous) => {
    if (previous) endIfFailed(previous);
    if (previous && tests.isRunning(previous)) test ? end(previous) : whenErrorsAreFinal(previous, end);
    if (test && isSelected(test, state)) start(test);
    else if (test) skip(test);
  });
}

/** In Jest 29, two more handlers of `test_done` assign `errors`. The second adds those of snapshots and of `expect.assertions`. */
function whenErrorsAreFinal(test: JestTest, listener: Listener): void {
  let assignments = 0;
  observeProperty(test, 'errors', (value) => {
    if (++assignments < 2) return;
    Object.defineProperty(test, 'errors', { value, writable: true });
    listener(test);
  });
}

/** Jest adds the errors of all other hooks to their tests. In this list, only that of an `afterAll` hook is a pair. */
function watchAfterAll(errors: unknown[], globals: object, tests: TestRecorder): void {
  if (Object.hasOwn(errors, 'push')) return;
  observeInstance('tests', errors, 'push', {
    before: (_, added) => Array.isArray(added[0]) && tests.failHook([], 'afterAll', errorOf(added[0], globals)),
  });
}

/** A timeout is only a text, so its place is where the test or hook is defined. */
function errorOf(entry: unknown, globals: object): unknown {
  const [thrown, definition] = Array.isArray(entry) ? entry : [entry];
  if (definition === undefined || typeof thrown?.stack === 'string' || thrown?.message) return thrown;
  return { message: typeof thrown === 'string' ? thrown : '', frames: peekStack(definition, Reflect.get(globals, 'Error')) };
}

/** Jest gives the error its message later, which must become a part of the stack. V8 stores no text if the formatter throws. */
function peekStack(error: Error, contextError: ErrorConstructor): string | undefined {
  // If a context has no formatter, Node uses that of the main context.
  const owner = contextError.prepareStackTrace === undefined ? Error : contextError;
  const format = owner.prepareStackTrace;
  let text: string | undefined;
  owner.prepareStackTrace = (self, frames) => {
    text = format?.(self, frames);
    throw self;
  };
  try {
    return error.stack;
  } catch {
    return text;
  } finally {
    owner.prepareStackTrace = format;
  }
}

/**
 * Wraps handlers instead of adding one, because Jest awaits each of them. `listeners` run before all handlers. `onDone` runs after those
 * of `test_done`, of which the third adds the errors of snapshots and of `expect.assertions`.
 */
function watchEvents(handlers: Handler[], listeners: Readonly<Record<string, Listener>>, onDone: Listener): void {
  if (handlers.length < 3 || watchedHandlers.has(handlers)) return;
  watchedHandlers.add(handlers);
  const eventOf = (args: readonly unknown[]): JestEvent => args[0] as JestEvent;
  observeInstance('tests', handlers, 0, { before: (_, args) => listeners[eventOf(args).name]?.(eventOf(args).test) });
  observeInstance('tests', handlers, handlers.length - 1, {
    after: (_, args) => eventOf(args).name === 'test_done' && onDone(eventOf(args).test),
  });
}

function isSelected(test: JestTest, { hasFocusedTests, testNamePattern }: JestState): boolean {
  if (isSkipped(test) || (hasFocusedTests && test.mode === undefined)) return false;
  return matchesPattern(test, testNamePattern);
}

function matchesPattern(test: JestTest, pattern: JestState['testNamePattern']): boolean {
  return pattern?.test(titlesOf(test).join(' ')) ?? true;
}

function isSkipped({ mode, parent }: Block): boolean {
  return mode === 'skip' || mode === 'todo' || (parent !== undefined && isSkipped(parent));
}

function titlesOf({ parent, name }: Block): readonly string[] {
  return parent === undefined ? [] : [...titlesOf(parent), name];
}
