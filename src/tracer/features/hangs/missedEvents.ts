// Records that the first listener of an event comes after the event has been emitted, by whatever code.

import { apply, createObject, SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import { hasRoom, refuse } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { Resource } from '../../resources/resource.ts';
import { ByEvent } from '../../resources/resource.ts';
import type { Share } from '../../resources/stackBudget.ts';
import { countOfEmitter, streamState } from '../../resources/states.ts';
import { stateOfAwaitedEnd } from '../../resources/streamStates.ts';
import { classOf } from '../../sources/emitterClasses.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { nameEvent } from '../messages/names/naming.ts';
import { onlyForwards } from './forwarders.ts';
import { watchObstacle } from './obstacles.ts';

/** For each emitter. The names of events can be ids, as in `completed:17`. */
const maxEvents = 20_000;
/** The shares that have shown a listener of the user. Node.js adds late listeners for each request, and the others are presumed to be those. */
const sharesOfUser = new SafeWeakMap<Share, true>();
/** Streams emit these all the time, and a listener only wants the next one. */
const routineEvents: Readonly<Record<string, true | undefined>> = Object.assign(createObject(null), {
  resume: true,
  pause: true,
  readable: true,
  prefinish: true,
});
const webSocketOpen = 1;
/** The code of Node.js that only passes a listener on. */
const passesListener = /^node:(?:events|stream\/promises|internal\/(?:readline\/interface|streams\/(?:readable|end-of-stream)))$/;
// Captured at startup, because the program may replace it.
const { exec } = RegExp.prototype;

export const missedEvents: Feature = {
  name: 'missed events',
  level: 'full',
  start: (tracer) => ({
    unheard(resource, emitter, event) {
      const { clock } = tracer.recorder;
      if (resource.createdNs === undefined) return;
      if (!resource.isSampled && routineEvents[event] && classOf(emitter).carriesData) return;
      resource.unheard ??= new ByEvent();
      const known = resource.unheard.get(event);
      if (known) known.count++;
      if (known !== undefined) return;
      resource.hasUnlistedEvents = !hasRoom(resource.unheard, maxEvents, 'details');
      if (resource.hasUnlistedEvents) return;
      const firstNs = clock.keepingReading(() => clock.read());
      const frames = resource.isSampled ? tracer.stacks.capture(classOf(emitter).emitted.of(event)) : undefined;
      resource.unheard.set(event, { count: 1, firstNs, frame: frames?.[0] });
    },
    listening: (resource, emitter, event) => resource?.createdNs !== undefined && checkListener(tracer, resource, emitter, event),
  }),
};

function checkListener(tracer: Tracer, resource: Resource, emitter: object, event: string): void {
  const { recorder, stacks } = tracer;
  if (!recorder.hasFullDetail) return;
  const unheard = resource.unheard?.get(event);
  if (unheard) resource.unheard!.set(event, null);
  const isFinal = hasPassed(emitter, event);
  const isUnread = event === 'end' && !isFinal && streamState(emitter, '_readableState')?.flowing === null;
  const mayBeLate = unheard === undefined && resource.hasUnlistedEvents && countOfEmitter(emitter, event) === 0;
  if (!(unheard || isFinal || isUnread || mayBeLate)) return;
  const share = classOf(emitter).missed.of(event);
  const frames = stacks.capture(share);
  if (frames === undefined && isUnread) watchObstacle(tracer, emitter, undefined, stateOfAwaitedEnd);
  else if (frames === undefined && sharesOfUser.has(share)) refuse('lines');
  if (frames?.[0] === undefined) return;
  const { isDirect, isFinished } = judgeCallees(emitter, stacks.places!.callerAndCallees().through);
  if (isDirect && !isFinished) sharesOfUser.set(share, true);
  if (isUnread && isDirect) watchObstacle(tracer, emitter, frames[0], stateOfAwaitedEnd);
  if (mayBeLate && isDirect && !isFinal) refuse('events');
  if (!unheard && !isFinal) return;
  recorder.observe('lateListener', stacks.siteOf(frames[0]), {
    emitSource: stacks.siteOf(unheard?.frame),
    event: nameEvent(tracer, event),
    missed: unheard?.count ?? 0,
    firstNs: unheard?.firstNs ?? 0,
    createdNs: resource.createdNs!,
    isFinal,
    // `finished` also looks at the state of the stream.
    isDirect: isDirect && !isFinished,
  });
}

/** `through`: the frames between the user's code and `on`. */
function judgeCallees(emitter: object, through: readonly Frame[]): { readonly isDirect: boolean; readonly isFinished: boolean } {
  let isDirect = true;
  let isFinished = false;
  for (let at = 0; at < through.length; at++) {
    isDirect &&= apply(exec, passesListener, [through[at]!.script]) !== null || onlyForwards(emitter, through[at]!.name);
    isFinished ||= through[at]!.script === 'node:internal/streams/end-of-stream';
  }
  return { isDirect, isFinished };
}

/** For events that streams, servers, child processes and the package `ws` emit once. It may also be about to be emitted. */
function hasPassed(emitter: object, event: string): boolean {
  if (event === 'end') return streamState(emitter, '_readableState')?.endEmitted === true;
  if (event === 'finish') return streamState(emitter, '_writableState')?.finished === true;
  if (event === 'listening') return !!dataProperty(emitter, '_handle');
  if (event === 'open') return dataProperty(emitter, '_readyState') === webSocketOpen || typeof dataProperty(emitter, 'fd') === 'number';
  if (event !== 'exit' && event !== 'close') return false;
  const closes = dataProperty(emitter, '_closesGot');
  if (event === 'exit') return closes !== undefined && dataProperty(emitter, '_handle') === null;
  if (closes !== undefined) return closes === dataProperty(emitter, '_closesNeeded');
  const state = streamState(emitter, '_readableState') ?? streamState(emitter, '_writableState');
  return state === undefined ? dataProperty(emitter, 'closed') === true : state.closeEmitted;
}
