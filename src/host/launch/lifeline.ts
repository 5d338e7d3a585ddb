// The lifeline of a run: a pipe whose other end only the starter of the run holds. The pipe closes when the starter exits,
// even if it was killed.

import { setTimeout as sleep } from 'node:timers/promises';

/**
 * The environment variable with the file descriptor of the pipe. The extension and the library set it. A run that was started from a
 * shell may outlive the shell on purpose.
 */
export const lifelineVariable = 'TRACE_CONCURRENCY_LIFELINE';

export interface Lifeline {
  /** Resolves when the starter has exited or its terminal was closed. Never rejects. */
  readonly cut: Promise<void>;
  /** What the processes then get, before they are killed. The default is SIGTERM. */
  readonly signal?: NodeJS.Signals;
  /** Waits up to `graceMs`, and at least one event loop iteration, so that pending events are processed. */
  isCut(graceMs: number): Promise<boolean>;
  /** Closes the pipe. An open lifeline does not keep the process alive. */
  release(): void;
}

/**
 * Removes the variable from `environment`, so that the program does not see it. Returns null if it is not set.
 * @throws the Node.js system error if it is not the descriptor of a pipe
 */
export async function takeLifeline(environment: NodeJS.ProcessEnv): Promise<Lifeline | null> {
  const descriptor = environment[lifelineVariable];
  delete environment[lifelineVariable];
  if (descriptor === undefined) return null;
  // Loaded on demand: it takes a fifth of the launcher's startup time, and only runs with a lifeline need it.
  const { Socket } = await import('node:net');
  const pipe = new Socket({ fd: Number(descriptor), readable: true, writable: false });
  let isCut = false;
  const cut = new Promise<void>((done) => {
    const end = (): void => {
      isCut = true;
      done();
    };
    // 'end' arrives one event loop iteration before 'close'.
    pipe.once('end', end);
    pipe.once('close', end);
    pipe.once('error', () => pipe.destroy());
    // A closing terminal sends SIGHUP to its whole foreground group. The program may exit before the pipe closes.
    process.once('SIGHUP', end);
  });
  pipe.resume();
  // Otherwise the pipe would keep this process alive if the program can't be started.
  pipe.unref();
  return {
    cut,
    async isCut(graceMs) {
      await Promise.race([cut, sleep(graceMs)]);
      await new Promise((turn) => setImmediate(turn));
      return isCut;
    },
    release: () => pipe.destroy(),
  };
}

/** Returns a lifeline that is also cut after `timeoutMs`. */
export function withTimeLimit(caller: Lifeline | null, timeoutMs: number): Lifeline & { isTimedOut(): boolean } {
  let isTimedOut = false;
  let timer: NodeJS.Timeout;
  return {
    cut: new Promise((cut) => {
      void caller?.cut.then(cut);
      timer = setTimeout(() => {
        isTimedOut = true;
        cut();
      }, timeoutMs).unref();
    }),
    async isCut(graceMs) {
      // The program has ended. The time for writing its trace does not count.
      clearTimeout(timer);
      return isTimedOut || (caller?.isCut(graceMs) ?? false);
    },
    release: () => caller?.release(),
    isTimedOut: () => isTimedOut,
  };
}

/** Returns a lifeline that is cut when the signal aborts. */
export function lifelineOf(signal: AbortSignal): Lifeline {
  const cut = signal.aborted ? Promise.resolve() : new Promise<void>((done) => signal.addEventListener('abort', () => done()));
  return { cut, isCut: async () => signal.aborted, release() {} };
}
