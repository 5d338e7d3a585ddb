// The kinds of tasks, and what differs between them.
// The position of a row is its code in tables and files, so only append.

/**
 * `function`: code that can suspend. `callback`: called by the event loop, so it starts a turn. `job`: queued, and run before the
 * current turn ends.
 */
export type TaskRole = 'function' | 'callback' | 'job';

interface TaskKindTraits {
  /** The name that users see, in English. It is the key of the translations. */
  readonly label: string;
  readonly role: TaskRole;
  /** What it waits for before it is called. Translated like the label. */
  readonly waits: string;
}

const rows = {
  root: { label: 'top-level code', role: 'function', waits: 'for its turn in the queue' },
  'async function': { label: 'async function', role: 'function', waits: 'for its turn in the queue' },
  'async generator': { label: 'async generator', role: 'function', waits: 'for its turn in the queue' },
  /** A reaction: the callback of then, catch or finally, or an await in code that is not instrumented. */
  promise: { label: 'promise', role: 'job', waits: 'for the promise before it' },
  timer: { label: 'timer', role: 'callback', waits: 'for its timer' },
  interval: { label: 'interval', role: 'callback', waits: 'for its next interval' },
  immediate: { label: 'setImmediate', role: 'callback', waits: 'for the next event loop iteration' },
  tick: { label: 'process.nextTick', role: 'job', waits: 'for its turn in the queue' },
  /** The callback of queueMicrotask. */
  microtask: { label: 'microtask', role: 'job', waits: 'for its turn in the queue' },
  /** Any other callback from Node.js: files, sockets, DNS, zlib, messages. */
  io: { label: 'I/O callback', role: 'callback', waits: 'for I/O' },
  /** A synchronous generator that has a driver: see drivers.ts. */
  generator: { label: 'generator', role: 'function', waits: 'for its turn in the queue' },
} as const;

export const taskTraits: Readonly<Record<keyof typeof rows, TaskKindTraits>> = rows;
