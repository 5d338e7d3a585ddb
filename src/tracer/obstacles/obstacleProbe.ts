// The probes in request handlers, and those of callbacks and flags: see transform/obstacles.ts and transform/duties.

import { factProbes, lockProbes } from '../../model/source/factProbes.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../recorder.ts';
import { type Path, valueAt } from '../synchronization/lockIds.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { stateOfServerResponse } from './obstacleStates.ts';
import type { Obstacles } from './obstacles.ts';

/** Extends the probe of locks by `obstacleProbes` and `dutyProbes`. */
export function withObstacles(probeLock: LockProbe, obstacles: Obstacles, recorder: Recorder): LockProbe {
  return (site, code, operands) => {
    if (code < lockProbes.length) return probeLock(site, code, operands);
    const kind = factProbes[code]!;
    try {
      if (kind !== 'unansweredRequest' && kind !== 'responseKept') obstacles.duties?.probe(site, kind, operands as unknown[]);
      // The rules for obstacles need full detail.
      else if (recorder.hasFullDetail) watchResponse(obstacles, kind === 'responseKept' ? 0 : site, valueAt(operands[1] as Path));
    } catch {
      // The subject only resembles an object of Node.js.
    }
    return operands;
  };
}

function watchResponse(obstacles: Obstacles, site: number, response: unknown): void {
  // Fastify wraps the response.
  if (typeof response === 'object' && response !== null)
    obstacles.watch(dataProperty(response, 'raw') ?? response, site, stateOfServerResponse);
}
