// Records the user's line behind the work that a library starts for later, such as the connection of `new Redis()`.
//
// A stack for every tick and timer would cost too much. But a client is nearly always an emitter, so stacks are read after one is created.

import { Budget } from '../../base/budget.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import type { EmitterClass } from '../../resources/emitterClass.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature } from '../../sources/feature.ts';

/** A promise has the time of the resource before it, so each way to defer work needs its record, or that of the promise is lost too. */
const laterWork = ['TickObject', 'Microtask', 'Immediate', 'Timeout', 'GETADDRINFOREQWRAP', 'FSREQCALLBACK'];
/** After one emitter. The first stack without user code also ends them. */
const maxStacks = 10;

export const workOrigins: Feature = {
  name: 'the origins of work',
  level: 'watch',
  start({ recorder, resources, stacks }) {
    const share = new Share();
    const budgets = new SafeWeakMap<EmitterClass, Budget>();
    let stacksLeft = 0;
    /** For what has started at the clock's last reading. @returns whether user code is on the stack */
    const record = (): boolean => {
      const site = recorder.clock.keepingReading(() => stacks.currentSite(share));
      if (site !== 0) recorder.observe('workStarted', site, {}, true);
      return site !== 0;
    };
    resources.onInit('the origins of work', laterWork, (_asyncId, _type, _resource, _trigger, site) => {
      if (stacksLeft > 0 && (site === 0 || recorder.packageCalls.has(site))) stacksLeft = record() ? stacksLeft - 1 : 0;
    });
    return {
      callStarted: record,
      emitterClassAdded: (_prototype, type) => budgets.set(type, new Budget(10, 1e9)),
      emitterCreated(resource, _emitter, type) {
        if (resource?.isSampled && budgets.get(type)?.take(recorder.clock.time)) stacksLeft = maxStacks;
      },
    };
  },
};
