// Logs the user's line for operations that a package starts in the job of a promise, where no stack has that line.
//
// In `await request(app).get('/')`, supertest starts in its `then`. V8 calls that later, in a job of the promise that `await` has made.

import { executionAsyncResource } from 'node:async_hooks';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Sites } from './sites.ts';
import type { Resources } from './sources/resources.ts';
import type { ThreadLog } from './threadLog.ts';

/** Each promise costs a short stack: a hook of Node.js, `Promise.resolve`, `Promise.all` and its caller. */
const max = { promises: 20_000, frames: 4 };

/** Returns the function to call before the next run of a warm process. */
export function logAwaitingLines(resources: Resources, sites: Sites, log: ThreadLog): () => void {
  /** Of promises, and of the ticks that their jobs have scheduled. */
  const lines = new WeakMap<object, SourceLocation | null>();
  let job: object | undefined;
  let count = 0;
  const currentLine = (): SourceLocation | null => lines.get(job ?? executionAsyncResource()) ?? null;
  const init = (promise: object): void => {
    if (++count <= max.promises) lines.set(promise, sites.findUserCode(0, max.frames, init));
  };
  process
    .getBuiltinModule('node:v8')
    .promiseHooks.createHook({ init, before: (promise) => (job = promise), after: () => (job = undefined) });
  resources.onTick = (tick) => currentLine() && lines.set(tick, sites.findUserCode(0) ?? currentLine());
  resources.onCreate((_, { operation: { id, site } }) => {
    const userCode = currentLine();
    if (userCode && !site.isBackground && (site.userCode === null || site.isIndirect)) log.write(['origin', id, { userCode }]);
  });
  return () => {
    count = 0;
    job = undefined;
  };
}
