// The probe in request handlers, in the methods of streams, and around calls that emit or await an event: see transform/obstacles.ts.

import type { FactProbe } from '../../model/source/factProbes.ts';
import { factProbes, lockProbes } from '../../model/source/factProbes.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../recorder.ts';
import { type Path, valueAt } from '../synchronization/lockIds.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import { stateOfServerResponse, stateOfWritable, streamState } from './obstacleStates.ts';
import type { Obstacles } from './obstacles.ts';

const webSocketOpen = 1;
const maxRecords = 10_000;
// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { create } = Object;
const { get, set } = WeakMap.prototype;

/** By event: the site that emitted it without a listener, or 0. */
type Unheard = Record<string, number>;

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

/** Records that code begins to wait for an event that its emitter has already emitted. */
class MissedEvents {
  readonly #recorder: Recorder;
  readonly #unheard = new WeakMap<object, Unheard>();
  #count = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  emittedUnheard(site: number, emitter: object, event: string): void {
    const known: Unheard | undefined = apply(get, this.#unheard, [emitter]);
    const sites: Unheard = known ?? create(null);
    sites[event] = site;
    if (known === undefined) apply(set, this.#unheard, [emitter, sites]);
  }

  listening(site: number, emitter: object, event: string): void {
    const sites: Unheard | undefined = apply(get, this.#unheard, [emitter]);
    const emitSite = sites?.[event] ?? 0;
    if ((emitSite === 0 && !hasPassed(emitter, event)) || this.#count++ >= maxRecords) return;
    if (sites !== undefined) sites[event] = 0;
    this.#recorder.observe('lateListener', site, { emitSource: emitSite });
  }
}

/** For events that streams, servers, child processes and the package `ws` emit once. It may also be about to be emitted. */
function hasPassed(emitter: object, event: string): boolean {
  const readable = streamState(emitter, '_readableState');
  const writable = streamState(emitter, '_writableState');
  if (event === 'end') return readable?.endEmitted === true;
  if (event === 'finish') return writable?.finished === true;
  if (event === 'listening') return !!dataProperty(emitter, '_handle');
  if (event === 'open') return dataProperty(emitter, '_readyState') === webSocketOpen || typeof dataProperty(emitter, 'fd') === 'number';
  const closes = dataProperty(emitter, '_closesGot');
  if (event === 'exit') return closes !== undefined && dataProperty(emitter, '_handle') === null;
  if (event !== 'close') return false;
  return closes === undefined ? (readable ?? writable)?.closeEmitted === true : closes === dataProperty(emitter, '_closesNeeded');
}
