// Records which functions of packages have sent a command, from the stack of its write.
//
// A pool can write in a tick of its own, whose stack has nothing but the pool. After such a write, the stack is also read when a tick
// with the same callback is queued.

import { innermostPackageOf } from '../../../model/packageName.ts';
import { apply, getOwnPropertyDescriptor, isProxy, SafeWeakMap } from '../../base/intrinsics.ts';
import { functionText } from '../../base/originalMethods.ts';
import { dataProperty } from '../../base/properties.ts';
import { makeRoom } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { Share } from '../../resources/stackBudget.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

/** That of the client, and one for each field of the observation. */
const maxPackages = 5;
const maxWriters = 8;

export class CommandStacks {
  readonly #tracer: Tracer;
  readonly #share = new Share('huge');
  readonly #queued = new SafeWeakMap<object, readonly Frame[]>();
  /** The callbacks of the ticks that have written commands. See {@link identifyCallback}. */
  readonly #writers = new Set<string>();

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  onTickQueued(tick: object): void {
    if (this.#writers.size === 0 || !this.#isWanted) return;
    if (this.#writers.has(identifyCallback(tick))) this.#queued.set(tick, this.#readStack());
  }

  /** To be called during the write, after the record of the command. */
  record(command: number): void {
    if (!this.#isWanted) return;
    const { recorder, resources, stacks } = this.#tracer;
    const resource = resources.current();
    const callback = identifyCallback(resource);
    const queued = this.#queued.get(resource);
    if (callback !== '' && !this.#writers.has(callback)) {
      makeRoom(this.#writers, maxWriters, null);
      this.#writers.add(callback);
    }
    if (callback !== '' && !queued?.length) return;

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

/** A pool creates the callback anew for each tick, so its name or its text stands for it. Empty for other resources than ticks. */
function identifyCallback(resource: object): string {
  const callback = dataProperty(resource, 'callback');
  if (typeof callback !== 'function' || isProxy(callback)) return '';
  const name: unknown = getOwnPropertyDescriptor(callback, 'name')?.value;
  return typeof name === 'string' && name !== '' ? name : apply(functionText, callback, []);
}

function firstOfEachPackage(frames: readonly Frame[]): readonly Frame[] {
  const names = frames.map(({ script }) => innermostPackageOf(script));
  return frames.filter((_, at) => names.indexOf(names[at]) === at);
}
