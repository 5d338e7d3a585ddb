// Tells by a garbage collection whether the keys of a weak map are still held, which takes a fraction of the time of a heap snapshot.

import { setFlagsFromString } from 'node:v8';
import { createObject, SafeWeakMap } from '../../base/intrinsics.ts';
import { vm } from '../../base/nodeModules.ts';
import { util } from '../../base/nodeUtil.ts';
import { isStartedWith } from '../../base/startOptions.ts';

// Captured at startup, because the program may replace them.
const [setFlags, evaluate, inspect] = [setFlagsFromString, vm.runInNewContext, util.inspect];
/** V8 then aborts the process if a flag is set. */
const areFlagsFrozen = isStartedWith('--freeze-flags-after-init');
/** Nothing else shows the size of a weak map. With these options, `inspect` counts its keys, and looks at none of them. */
const onlyCount = { showHidden: true, maxArrayLength: 0, customInspect: false, getters: false, sorted: false, depth: 0 };

/** Only for a process that has run out of work: the finalizers of the program that become due need another turn, which it does not get. */
export function isEmptyAfterCollection(map: SafeWeakMap<object, true>): boolean {
  if (areFlagsFrozen) return false;
  // This changes only the contexts that are created from now on.
  setFlags('--expose-gc');
  evaluate('gc()', createObject(null));
  const empty = inspect(new SafeWeakMap(), onlyCount);
  // In a version of Node.js that does not show the count, every map would look empty.
  const showsCount = inspect(new SafeWeakMap().set(onlyCount, true), onlyCount) !== empty;
  return showsCount && inspect(map, onlyCount) === empty;
}
