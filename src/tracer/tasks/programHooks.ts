// Hides events from the program's own async hooks that occur only because of the tracer.

import { guarded } from '../base/guard.ts';
import { util } from '../base/nodeUtil.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { RecordedResources } from './asyncResources.ts';

// Captured at startup, because the program or the tracer may replace it.
const { getCallSites } = util;
/** Maximum that Node.js supports. */
const maxFrames = 200;

/** Enables one of the program's own hooks by calling `proceed`. */
export type EnableHook = (hook: object, proceed: () => unknown) => unknown;

export function createHookEnabler(recorder: Recorder, resources: RecordedResources): EnableHook {
  // Once a first hook was enabled, V8 may track the running continuation from its start. Later hooks must then see its end.
  let isFirst = true;
  return (hook, proceed) => {
    guarded('callbacks', () => resources.own.hideTimerFrom(hook));
    const { reaction } = recorder;
    const hidesEnd = isFirst && reaction !== undefined && (recorder.isContinuation || isCalledByNode());
    isFirst = false;
    return hidesEnd ? withoutEndOf(reaction, proceed) : proceed();
  };
}

/** Whether Node.js calls the running code directly, as for the top level of a module, which runs in an async function of the loader. */
function isCalledByNode(): boolean {
  const sites = getCallSites(maxFrames);
  return sites.length < maxFrames && sites.at(-1)?.scriptName.startsWith('node:') === true;
}

type CreateHook = typeof import('node:v8').promiseHooks.createHook;
type PromiseCallback = (promise: Promise<unknown>) => void;

/**
 * Enables a hook that doesn't see the running continuation end. V8 reports the end of a continuation only if hooks existed when
 * it was suspended. In an untraced program there were none. Replaces the public `promiseHooks.createHook` during the call,
 * because Node.js uses it to track promises.
 */
function withoutEndOf(continuation: object, proceed: () => unknown): unknown {
  const { promiseHooks } = process.getBuiltinModule('node:v8');
  const { createHook } = promiseHooks;
  const filtered = (callback: PromiseCallback | undefined): PromiseCallback | undefined =>
    callback === undefined ? undefined : (promise) => (promise === continuation ? undefined : callback(promise));
  const createFilteredHook: CreateHook = ({ after, settled, ...others }) =>
    createHook({ ...others, after: filtered(after) as PromiseCallback, settled: filtered(settled) as PromiseCallback });
  promiseHooks.createHook = createFilteredHook;
  try {
    return proceed();
  } finally {
    promiseHooks.createHook = createHook;
  }
}
