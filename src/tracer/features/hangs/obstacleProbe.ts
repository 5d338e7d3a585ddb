// The probes in request handlers, and those of callbacks and flags: see transform/obstacles.ts and transform/duties.

import { factProbes, lockProbes } from '../../../model/source/factProbes.ts';
import { fail } from '../../base/guard.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty, isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Tracer } from '../../sources/feature.ts';
import { continuationsOf } from '../retainers/continuations.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { Duties } from './duties.ts';
import { stateOfServerResponse } from './obstacleStates.ts';
import { watchObstacle } from './obstacles.ts';

/** Extends the probe of locks by `obstacleProbes` and `dutyProbes`. */
export function withObstacles(probeLock: LockProbe, tracer: Tracer): LockProbe {
  const { recorder } = tracer;
  const duties = new Duties(recorder, tracer.stacks);
  const continuations = continuationsOf(tracer);
  const checkRepeat = createRepeatCheck(recorder);
  const watchResponse = (site: number, isKept: boolean, wrapper: unknown, isRoute: boolean): void => {
    if (typeof wrapper !== 'object' || wrapper === null) return;
    // Fastify wraps the response.
    const raw = dataProperty(wrapper, 'raw');
    const response = isObject(raw) ? raw : wrapper;
    watchObstacle(tracer, response, isKept ? 0 : site, stateOfServerResponse);
    const resource = tracer.registry.of(response);
    if (resource !== undefined) resource.handler = isKept ? 0 : site;
    if (isRoute) checkRepeat(site, response);
  };
  return (site, code, operands) => {
    if (code < lockProbes.length) return probeLock(site, code, operands);
    const kind = factProbes[code]!;
    try {
      if (kind === 'continuationPassed' || kind === 'continuationCalled' || kind === 'stepCompleted')
        continuations.probe(site, kind, operands);
      else if (kind !== 'unansweredRequest' && kind !== 'responseKept') duties.probe(site, kind, operands as unknown[]);
      // The rules for obstacles need full detail.
      else if (recorder.hasFullDetail)
        watchResponse(site, kind === 'responseKept', evaluate(operands[1] as Operand), (operands as readonly unknown[]).length > 2);
    } catch (error) {
      fail('obstacles', error);
    }
    return operands;
  };
}

/** For the handlers of routes. A program that changes the URL dispatches the request again on purpose. */
function createRepeatCheck(recorder: Recorder): (site: number, response: object) => void {
  const handled = new SafeWeakMap<object, { readonly site: number; readonly url: string }>();
  return (site, response) => {
    const url = dataProperty(dataProperty(response, 'req'), 'url');
    if (typeof url !== 'string') return;
    const last = handled.get(response);
    if (last?.site === site && last.url === url) recorder.observe('handlerRepeated', site, {});
    else handled.set(response, { site, url });
  };
}
