// Prepares a thread for `explore --all`: chooses its order, and logs everything else that its run may depend on.

import type { ChoicePlan } from '../model/schedule/choices.ts';
import { intercept } from '../tracer/base/patch.ts';
import type { Clocks } from './clocks.ts';
import { type ChoosingParts, ChosenOrder } from './loop/chooseOrder.ts';
import type { Order } from './loop/decision.ts';
import type { Sites } from './sites.ts';
import type { Resources } from './sources/resources.ts';

interface Surroundings extends Omit<ChoosingParts, 'onUnordered'> {
  readonly clocks: Clocks;
  readonly sites: Sites;
  readonly resources: Resources;
}

/** The jobs of `node:crypto` that draw random numbers. */
const randomJob = /^(?:RANDOM|KEYGEN|KEYPAIRGEN)/;
/** Beside the work of the thread pool, a program may have its standard streams and listeners for signals. */
const harmlessHandles: ReadonlySet<string> = new Set(['PIPEWRAP', 'SIGNALWRAP', 'WRITEWRAP']);

/** To be called when all built-ins are patched. */
export function startChoosing(surroundings: Surroundings, plan: ChoicePlan): Order {
  const { accesses, clocks, sites, resources, logLimit, time } = surroundings;
  const onUnordered = (name: string): void => {
    logLimit('unordered', name);
    order.isGivenUp = true;
  };
  const order = new ChosenOrder({ ...surroundings, onUnordered }, plan);

  resources.onCreate((_resource, { type, traits, operation: { site } }) => {
    if (randomJob.test(type)) logLimit('chance', accesses.line);
    const isOfPool = traits.source === 'pool' && !type.startsWith('GET');
    if (!isOfPool && !harmlessHandles.has(type) && !site.isBackground) onUnordered(site.api);
  });

  const noteReading = (): void => {
    if (sites.hasUserCodeOnStack()) logLimit('clock', accesses.line);
  };
  const { readDate } = clocks;
  clocks.readDate = () => {
    noteReading();
    return readDate();
  };
  clocks.onMonotonicReading = noteReading;
  intercept(Math, 'random', (random) => {
    accesses.noteDraw();
    return random();
  });
  intercept(process, 'reallyExit', (exit, self, args) => {
    accesses.fileOverlaps.noteExit();
    return Reflect.apply(exit, self, args);
  });
  accesses.start();

  return {
    decide(hasWaited) {
      // Waiting takes real time as soon as anything outside of this thread can act.
      if (!time.isSkipping && !order.isGivenUp) onUnordered('native code or another process');
      return order.decide(hasWaited);
    },
  };
}
