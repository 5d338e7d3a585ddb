// The probe in request handlers, in the methods of streams, and around calls that emit or await an event: see transform/obstacles.ts.

import type { FactProbe } from '../../model/source/factProbes.ts';
import { factProbes, lockProbes } from '../../model/source/factProbes.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../recorder.ts';
import { type Path, valueAt } from '../synchronization/lockIds.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { MissedEvents } from './missedEvents.ts';
import { stateOfServerResponse, stateOfWritable } from './obstacleStates.ts';
import type { Obstacles } from './obstacles.ts';

/** Extends the probe of locks by `obstacleProbes`. The third operand is the name of an event. */
export function withObstacles(probeLock: LockProbe, obstacles: Obstacles, recorder: Recorder): LockProbe {
  const events = new MissedEvents(recorder);
  const probe = (site: number, kind: FactProbe, subject: unknown, event: string): void => {
    if (typeof subject !== 'object' || subject === null) return;
    if (kind === 'unheardEvent') events.emittedUnheard(site, subject, event);
    else if (kind === 'lateListener') events.listening(site, subject, event);
    else if (kind === 'unfinishedWrite') obstacles.watch(subject, site, stateOfWritable);
    // Fastify wraps the response.
    else obstacles.watch(dataProperty(subject, 'raw') ?? subject, kind === 'responseKept' ? 0 : site, stateOfServerResponse);
  };
  return (site, code, operands) => {
    if (code < lockProbes.length) return probeLock(site, code, operands);
    const kind = factProbes[code]!;
    // The rules for obstacles need full detail.
    if (recorder.journal !== undefined) return operands;
    // `emit` returns whether there was a listener.
    if (kind === 'unheardEvent' && operands[0] !== false) return operands;
    try {
      probe(site, kind, valueAt(operands[1] as Path), operands.length > 2 ? (operands[2] as string) : '');
    } catch {
      // The subject only resembles an object of Node.js.
    }
    return operands;
  };
}
