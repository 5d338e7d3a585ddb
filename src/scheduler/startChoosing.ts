// Prepares a thread for `explore --all`: chooses its order, and logs everything else that its run may depend on.

import type { ChoicePlan } from '../model/schedule/choices.ts';
import { intercept } from '../tracer/base/patch.ts';
import { watchMemoryDatabases } from './accesses/memoryDatabases.ts';
import { watchUnknownFunctions } from './accesses/unknownFunctions.ts';
import type { Clocks } from './clocks.ts';
import type { Internals } from './internals.ts';
import { type ChoosingParts, ChosenOrder } from './loop/chooseOrder.ts';
import type { Order } from './loop/decision.ts';
import type { Operation } from './operations.ts';
import { watchRealClocks } from './otherClocks/realClocks.ts';
import type { Sites } from './sites.ts';
import type { Resources } from './sources/resources.ts';

interface Surroundings extends Omit<ChoosingParts, 'onUnordered' | 'ofLoader'> {
  readonly clocks: Clocks;
  readonly internals: Internals;
  readonly sites: Sites;
  readonly resources: Resources;
}

/** The jobs of `node:crypto` that draw random numbers. */
const randomJob = /^(?:RANDOM|KEYGEN|KEYPAIRGEN)/;
/** Beside the work of the thread pool, a program may have its standard streams and listeners for signals. */
const harmlessHandles: ReadonlySet<string> = new Set(['PIPEWRAP', 'SIGNALWRAP', 'WRITEWRAP']);

export interface RestartableOrder extends Order {
  /** For the next run of a warm process. Call it after the clocks have been started again. */
  restart(plan: ChoicePlan): void;
}

/** To be called when all built-ins are patched. */
export function startChoosing(surroundings: Surroundings, firstPlan: ChoicePlan): RestartableOrder {
  const { accesses, sites, resources, logLimit, time } = surroundings;
  const onUnordered = (name: string): void => {
    logLimit('unordered', name);
    order.isGivenUp = true;
  };
  /** The thread of module hooks, as Yarn's Plug'n'Play has it, works alone until the program starts. */
  const ofLoader = new Set<Operation>();

  resources.onCreate((_resource, { type, traits, operation }) => {
    if (randomJob.test(type)) logLimit('chance', accesses.line);
    const isOfPool = traits.source === 'pool' && !type.startsWith('GET');
    if (isOfPool || harmlessHandles.has(type) || operation.site.isBackground) return;
    if (!accesses.hasCodeRun && operation.site.call === null && sites.isLoadingModule()) ofLoader.add(operation);
    else onUnordered(operation.site.api);
  });
  accesses.onFirstCode.push(() => ofLoader.size > 0 && !order.isGivenUp && time.resumeSkipping());
  watchClocks(surroundings);
  watchRealClocks(surroundings.internals, () => accesses.noteReading());
  watchLastMatch(surroundings);
  intercept(Math, 'random', (random) => {
    accesses.noteDraw();
    return random();
  });
  // Node.js 26 draws without a job if the call is synchronous.
  intercept(surroundings.internals.binding('crypto'), 'randomFillSync', (fill, self, args) => {
    logLimit('chance', accesses.line);
    return Reflect.apply(fill, self, args);
  });
  intercept(process, 'reallyExit', (exit, self, args) => {
    accesses.noteExit();
    return Reflect.apply(exit, self, args);
  });
  watchUnknownFunctions(surroundings.internals, sites, (name) => {
    if (accesses.hasCodeRun) logLimit('unknownFunction', `${name} (${accesses.line})`);
  });
  accesses.start();
  watchMemoryDatabases(surroundings.internals, {
    onUnordered,
    onChance: () => logLimit('chance', accesses.line),
    onParts: (parts) => accesses.addDatabaseParts(parts),
  });
  let order = new ChosenOrder({ ...surroundings, onUnordered, ofLoader }, firstPlan);

  return {
    decide(hasWaited) {
      const isLoading = ofLoader.size > 0 && !accesses.hasCodeRun;
      // Waiting takes real time as soon as anything outside of this thread can act.
      if (!time.isSkipping && !order.isGivenUp && !isLoading) onUnordered('native code or another process');
      return order.decide(hasWaited);
    },
    restart(plan) {
      accesses.restart();
      order = new ChosenOrder({ ...surroundings, onUnordered, ofLoader }, plan);
      watchClocks(surroundings);
    },
  };
}

function watchClocks({ accesses, clocks }: Surroundings): void {
  const noteReading = (): void => accesses.noteReading();
  const { readDate } = clocks;
  clocks.readDate = () => {
    noteReading();
    return readDate();
  };
  clocks.onMonotonicReading = noteReading;
}

/** The scheduler's own regular expressions change `RegExp.$1` between two callbacks. */
function watchLastMatch({ accesses, logLimit }: Surroundings): void {
  for (const [name, property] of Object.entries(Object.getOwnPropertyDescriptors(RegExp))) {
    if (property.get === undefined) continue;
    intercept(property, 'get', (get, self) => {
      const value = get.call(self);
      if (accesses.hasCodeRun) logLimit('lastMatch', accesses.line);
      return value;
    });
    Object.defineProperty(RegExp, name, property);
  }
}
