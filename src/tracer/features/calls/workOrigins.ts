// Records the user's line behind the work that a library starts for later, such as the connection of `new Redis()`.
//
// A stack for every tick and timer would cost too much. But a client is nearly always an emitter, so stacks are read after one is created.

import { createBudget } from '../hangs/tools.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import type { CaptureStack, UserStacks } from '../../resources/userStacks.ts';

/** A promise has the time of the resource before it, so each way to defer work needs its record, or that of the promise is lost too. */
const laterWork = ['TickObject', 'Microtask', 'Immediate', 'Timeout', 'GETADDRINFOREQWRAP', 'FSREQCALLBACK'];
/** After one emitter. The first stack without user code also ends them. */
const maxStacks = 10;

export class WorkOrigins {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  readonly #capture: CaptureStack;
  #stacksLeft = 0;

  constructor(recorder: Recorder, stacks: UserStacks, resources: AsyncResources) {
    this.#recorder = recorder;
    this.#stacks = stacks;
    this.#capture = stacks.createCapture(300, 20e6);
    resources.onInit(laterWork, (_asyncId, _type, _resource, _trigger, site) => {
      if (this.#stacksLeft > 0 && site === 0) this.#stacksLeft = this.record() ? this.#stacksLeft - 1 : 0;
    });
  }

  /** @returns what to call with each new emitter of a class */
  addClass(): () => void {
    const mayLook = createBudget(this.#recorder, 10, 1e9);
    return () => {
      if (mayLook()) this.#stacksLeft = maxStacks;
    };
  }

  /** For what has started at the clock's last reading. @returns whether user code is on the stack */
  record(): boolean {
    const site = this.#recorder.clock.keepingReading(() => this.#stacks.siteOf(this.#capture(1)?.[0]));
    if (site !== 0) this.#recorder.observe('workStarted', site, {}, true);
    return site !== 0;
  }
}
