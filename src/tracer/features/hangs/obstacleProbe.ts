// The probes in request handlers, and those of callbacks and flags: see transform/obstacles.ts and transform/duties.

import { factProbes, lockProbes } from '../../../model/source/factProbes.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { type Path, valueAt } from '../synchronization/lockIds.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { stateOfServerResponse } from './obstacleStates.ts';
import type { Obstacles } from './obstacles.ts';

// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { get, set } = WeakMap.prototype;

/** Extends the probe of locks by `obstacleProbes` and `dutyProbes`. */
export function withObstacles(probeLock: LockProbe, obstacles: Obstacles, recorder: Recorder): LockProbe {
  const checkRepeat = createRepeatCheck(recorder);
  const watchResponse = (site: number, isKept: boolean, wrapper: unknown, isRoute: boolean): void => {
    if (typeof wrapper !== 'object' || wrapper === null) return;
    // Fastify wraps the response.
    const response = dataProperty(wrapper, 'raw') ?? wrapper;
    obstacles.watch(response, isKept ? 0 : site, stateOfServerResponse);
    if (isRoute) checkRepeat(site, response);
  };
  return (site, code, operands) => {
    if (code < lockProbes.length) return probeLock(site, code, operands);
    const kind = factProbes[code]!;
    try {
      if (kind !== 'unansweredRequest' && kind !== 'responseKept') obstacles.duties?.probe(site, kind, operands as unknown[]);
      // The rules for obstacles need full detail.
      else if (recorder.hasFullDetail)
        watchResponse(site, kind === 'responseKept', valueAt(operands[1] as Path), (operands as readonly unknown[]).length > 2);
    } catch {
      // The subject only resembles an object of Node.js.
    }
    return operands;
  };
}

/** For the handlers of routes. A program that changes the URL dispatches the request again on purpose. */
function createRepeatCheck(recorder: Recorder): (site: number, response: object) => void {
  const handled = new WeakMap<object, { readonly site: number; readonly url: string }>();
  return (site, response) => {
    const url = dataProperty(dataProperty(response, 'req'), 'url');
    if (typeof url !== 'string') return;
    const last = apply(get, handled, [response]);
    if (last?.site === site && last.url === url) recorder.observe('handlerRepeated', site, {});
    else apply(set, handled, [response, { site, url }]);
  };
}
