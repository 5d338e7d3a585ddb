// Logs the user's line for operations that a package starts in the job of a promise, where no stack has that line.
//
// In `await request(app).get('/')`, supertest starts in its `then`. V8 calls that later, in a job of the promise that `await` has made.

import { createHook, executionAsyncResource } from 'node:async_hooks';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Sites } from './sites.ts';
import type { Resources } from './sources/resources.ts';
import type { ThreadLog } from './threadLog.ts';

/** Each costs a short stack. */
const maxPromises = 20_000;

export function logAwaitingLines(resources: Resources, sites: Sites, log: ThreadLog): void {
  const { promiseHooks } = process.getBuiltinModule('node:v8');
  /** Of promises, and of the ticks that their jobs have scheduled. */
  const lines = new WeakMap<object, SourceLocation | null>();
  let job: object | undefined;
  let count = 0;
  const currentLine = (): SourceLocation | null | undefined => lines.get(job ?? executionAsyncResource());
  const init = (promise: object): void => {
    if (++count <= maxPromises) lines.set(promise, sites.findUserCaller(init));
  };
  promiseHooks.createHook({ init, before: (promise) => (job = promise), after: () => (job = undefined) });
  const hook = {
    trackPromises: false,
    init(_id: number, type: string, _trigger: number, tick: object): void {
      const line = type === 'TickObject' && currentLine();
      if (line) lines.set(tick, sites.findUserCode(0) ?? line);
    },
  };
  createHook(hook).enable();
  resources.onCreate((_, { operation: { id, site } }) => {
    const userCode = currentLine();
    if (userCode && !site.isBackground && (site.userCode === null || site.isIndirect)) log.write(['origin', id, { userCode }]);
  });
}
