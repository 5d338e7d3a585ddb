// Logs the user's lines at which an `await` or a `then` still waits. Only a run that ends with such a line is traced to look for a deadlock.
//
// A test runner may kill the thread, so the log always has the lines as they were after the last step.

import { entryOf } from '../model/entryOf.ts';
import type { Sites } from './sites.ts';
import type { ThreadLog } from './threadLog.ts';

/** Each costs a short stack: a hook of Node.js, `Promise.all` or `catch`, `then`, and the caller. Later ones may be at any line. */
const max = { stacks: 3000, frames: 4 };
const unknownLine = 'an unknown line';

interface Line {
  pending: number;
}

class Given {
  constructor(promise: object) {
    // biome-ignore lint/correctness/noConstructorReturn: a subclass then adds its private field to the promise
    return promise;
  }
}

/** A private field is invisible to the program, and many times faster than a `WeakMap`. */
class Waiter extends Given {
  readonly #line: Line;

  constructor(promise: object, line: Line) {
    super(promise);
    this.#line = line;
    line.pending++;
  }

  static settle(promise: object): void {
    if (#line in promise) promise.#line.pending--;
  }
}

interface WatchedLines {
  /** Writes the lines if they have changed. */
  log(): void;
  /** Forgets them for the next run of a warm process. */
  restart(): void;
  isEmpty(): boolean;
}

/** `findLine` gets the line from probes instead of a stack, which is faster. */
export function watchWaitingLines(sites: Sites, log: ThreadLog, findLine?: () => string | undefined): WatchedLines {
  const lines = new Map<string, Line>();
  const createLine = (): Line => ({ pending: 0 });
  let stacks = 0;
  let logged = '';

  const findInStack = (): string | undefined => (++stacks > max.stacks ? unknownLine : sites.findUserLine(max.frames, init));

  function init(promise: object, awaited: object | undefined): void {
    if (awaited === undefined) return;
    const name = findLine === undefined ? findInStack() : findLine();
    if (name !== undefined) new Waiter(promise, entryOf(lines, name, createLine));
  }

  process.getBuiltinModule('node:v8').promiseHooks.createHook({ init, settled: Waiter.settle });
  const restart = (): void => {
    lines.clear();
    stacks = 0;
    logged = '';
  };
  const logChange = (): void => {
    for (const [name, { pending }] of lines) if (pending === 0) lines.delete(name);
    const waiting = Array.from(lines, ([name, { pending }]) => `${pending} at ${name}`).sort();
    if (waiting.join() !== logged) log.write(['waiting', waiting]);
    logged = waiting.join();
  };
  return { log: logChange, restart, isEmpty: () => [...lines.values()].every(({ pending }) => pending === 0) };
}
