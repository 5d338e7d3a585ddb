// Records which functions of packages have sent a command, from the stack of its write.
//
// A pool can write in a tick of its own, whose stack has nothing but the pool. After such a write, the stack is also read when a tick
// with a callback of that name is queued.

import { innermostPackageOf } from '../../../model/packageName.ts';
import { getOwnPropertyDescriptor, isProxy, SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { Share } from '../../resources/stackBudget.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

/** That of the client, and one for each field of the observation. */
const maxPackages = 5;

export class CommandStacks {
  readonly #tracer: Tracer;
  readonly #share = new Share('huge');
  readonly #queued = new SafeWeakMap<object, readonly Frame[]>();
  /** Of the callback of the last tick that has written a command. */
  #tickName = '';

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  onTickQueued(tick: object): void {
    if (this.#tickName !== '' && this.#isWanted && callbackNameOf(tick) === this.#tickName) this.#queued.set(tick, this.#readStack());
  }

  /** To be called during the write, after the record of the command. */
  record(command: number): void {
    if (!this.#isWanted) return;
    const { recorder, resources, stacks } = this.#tracer;
    const resource = resources.current();
    const tickName = callbackNameOf(resource);
    const queued = this.#queued.get(resource);
    if (tickName !== '') this.#tickName = tickName;
    if (tickName !== '' && !queued?.length) return;

    const frames = firstOfEachPackage([...this.#readStack(), ...(queued ?? [])]);
    if (frames.length < 2) return;
    const [first, second = 0, third = 0, fourth = 0] = recorder.clock.keepingReading(() =>
      frames.slice(1, maxPackages).map((frame) => stacks.siteOf(frame, frame.name)),
    );
    recorder.observe('commandStack', 0, { command, first: first!, second, third, fourth }, true);
  }

  /** The commands of a server's start would use up the budget. */
  get #isWanted(): boolean {
    return this.#tracer.recorder.hasFullDetail && this.#tracer.recorder.lastActivity > 0;
  }

  #readStack(): readonly Frame[] {
    const { recorder, stacks } = this.#tracer;
    return recorder.clock.keepingReading(() => stacks.packageCallers(this.#share, maxPackages));
  }
}

export const commandStacksOf: (tracer: Tracer) => CommandStacks = shared((tracer) => new CommandStacks(tracer));

/** Empty unless it is a tick with a named callback. */
function callbackNameOf(resource: object): string {
  const callback = dataProperty(resource, 'callback');
  const name: unknown = typeof callback === 'function' && !isProxy(callback) ? getOwnPropertyDescriptor(callback, 'name')?.value : '';
  return typeof name === 'string' ? name : '';
}

function firstOfEachPackage(frames: readonly Frame[]): readonly Frame[] {
  const names = frames.map(({ script }) => innermostPackageOf(script));
  return frames.filter((_, at) => names.indexOf(names[at]) === at);
}
