// Follows the number of listeners for an event of an `EventEmitter` or an `EventTarget`, once the user's code has added several.

import { dataProperty, symbolOf } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import { ByEvent, Resource } from '../../resources/resource.ts';
import { Share } from '../../resources/stackBudget.ts';
import { countOfEmitter, type ReadState } from '../../resources/states.ts';
import type { UserFrames } from '../../resources/userStacks.ts';
import type { Feature } from '../../sources/feature.ts';
import { nameEvent } from '../messages/names/naming.ts';
import { History, historyOf } from './history.ts';

type CountListeners = (owner: object, event: string) => number;

/** One or two listeners are the normal case. */
const minCount = 3;
/** Up to this number, each added listener has a record with its line. After it, those whose number is a power of two. */
const maxDenseCount = 8;

export const listenerCounts: Feature = {
  name: 'listeners',
  level: 'full',
  start(tracer) {
    const { recorder, registry, stacks } = tracer;
    // Node.js itself often has a few listeners for an event, so the long lists have a share of their own.
    const [ofShort, ofLong] = [new Share(), new Share()];
    const startList = (owner: object, event: string, frames: UserFrames, countOf: CountListeners): History | undefined => {
      const emitter = registry.add(owner);
      const list = new Resource();
      list.origin = frames;
      emitter.listenerLists ??= new ByEvent();
      emitter.listenerLists.set(event, list);
      return new History(tracer, list, 'listeners', readerOf(countOf, event)).start(owner, nameEvent(tracer, event));
    };
    const add = (owner: object, event: string, count: number, countOf: CountListeners): void => {
      if (count < minCount || (count > maxDenseCount && (count & (count - 1)) !== 0) || !recorder.isFollowing) return;
      const known = historyOf(registry.of(owner)?.listenerLists?.get(event));
      if (known?.takes('add') === false) return;
      const frames = stacks.capture(count < maxDenseCount ? ofShort : ofLong, 2);
      if (frames === undefined && known === undefined && count > maxDenseCount) refuse('lines');
      if (frames?.[0] !== undefined) (known ?? startList(owner, event, frames, countOf))?.step('add', frames[0], '', count);
    };
    const key = symbolOf(new EventTarget(), 'kEvents')!;
    const countOfTarget: CountListeners = (target, event) =>
      (dataProperty(target, key) as ReadonlyMap<string, { readonly size: number }> | undefined)?.get(event)?.size ?? 0;
    return {
      listening: (_resource, emitter, event) => add(emitter, event, countOfEmitter(emitter, event) + 1, countOfEmitter),
      targetListening: (target, event) => add(target, event, countOfTarget(target, event), countOfTarget),
    };
  },
};

/** A closure within `add` would keep the owner alive. */
function readerOf(countOf: CountListeners, event: string): ReadState {
  return (owner) => ({ step: 'count', amount: countOf(owner, event) });
}
