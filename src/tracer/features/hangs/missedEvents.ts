// Records that the first listener of an event comes after the event has been emitted, by whatever code.

import type { Frame } from '../../loading/stackCorrector.ts';
import { dataProperty } from '../messages/transferList.ts';
import { streamState } from './obstacleStates.ts';
import type { Obstacles } from './obstacles.ts';
import type { CaptureStack } from '../../resources/userStacks.ts';
import { onlyForwards } from './forwarders.ts';
import { stateOfAwaitedEnd } from '../../resources/streamStates.ts';
import { createBudget, type EmitterTools } from './tools.ts';

interface Unheard {
  count: number;
  readonly firstNs: number;
  readonly frame: Frame | undefined;
}

interface Watched {
  readonly createdNs: number;
  readonly capture: CaptureStack;
  readonly mayListen: () => boolean;
  /** By event. Null once it has had a listener. */
  readonly events: Record<string, Unheard | null | undefined>;
  names: number;
}

/** The names of events may be ids. */
const maxNames = 32;
const maxHeldStreams = 4;
const webSocketOpen = 1;
/** The code of Node.js that only passes a listener on. */
const passesListener = /^node:(?:events|stream\/promises|internal\/(?:readline\/interface|streams\/(?:readable|end-of-stream)))$/;
// Captured at startup, because the program may replace them.
const { apply } = Reflect;
const { create } = Object;
const { get, set } = WeakMap.prototype;
const { exec } = RegExp.prototype;

export class MissedEvents {
  readonly #tools: EmitterTools;
  /** A group of its own, because the writes of the same streams may be watched too. */
  readonly #ends: Obstacles;
  readonly #watched = new WeakMap<object, Watched>();

  constructor(tools: EmitterTools) {
    this.#tools = tools;
    this.#ends = tools.obstacles.createGroup(maxHeldStreams);
  }

  /** @returns what to call with each new instance. Each class has its own budgets, so that requests don't take those of rare emitters. */
  addClass(): (emitter: object) => void {
    const { recorder, stacks } = this.#tools;
    const mayWatch = createBudget(recorder, 200, 50e6);
    const mayListen = createBudget(recorder, 50, 100e6);
    const capture = stacks.createCapture(20, 250e6);
    return (emitter) => {
      if (mayWatch())
        apply(set, this.#watched, [emitter, { createdNs: recorder.clock.time, capture, mayListen, events: create(null), names: 0 }]);
    };
  }

  unheard(emitter: object, event: unknown): void {
    const watched: Watched | undefined = apply(get, this.#watched, [emitter]);
    if (watched === undefined || typeof event !== 'string') return;
    const known = watched.events[event];
    const { clock } = this.#tools.recorder;
    if (known) known.count++;
    else if (known === undefined && watched.names++ < maxNames)
      watched.events[event] = { count: 1, firstNs: clock.keepingReading(() => clock.read()), frame: watched.capture(1)?.[0] };
  }

  listening(emitter: object, event: string): void {
    const watched: Watched | undefined = apply(get, this.#watched, [emitter]);
    const { recorder, stacks } = this.#tools;
    if (watched === undefined || !recorder.hasFullDetail) return;
    const unheard = watched.events[event];
    if (unheard) watched.events[event] = null;
    const isFinal = hasPassed(emitter, event);
    const isUnread = event === 'end' && !isFinal && streamState(emitter, '_readableState')?.flowing === null;
    if (!(unheard || isFinal || isUnread) || !watched.mayListen()) return;
    const { frame, through } = stacks.places.callerAndCallees();
    if (frame === undefined) return;
    let isDirect = true;
    let isFinished = false;
    for (let at = 0; at < through.length; at++) {
      isDirect &&= apply(exec, passesListener, [through[at]!.script]) !== null || onlyForwards(emitter, through[at]!.name);
      isFinished ||= through[at]!.script === 'node:internal/streams/end-of-stream';
    }
    if (isUnread && isDirect) this.#ends.watch(emitter, stacks.siteOf(frame), stateOfAwaitedEnd);
    if (!unheard && !isFinal) return;
    recorder.observe('lateListener', stacks.siteOf(frame), {
      emitSource: stacks.siteOf(unheard?.frame),
      event: this.#tools.nameEvent(event),
      missed: unheard?.count ?? 0,
      firstNs: unheard?.firstNs ?? 0,
      createdNs: watched.createdNs,
      isFinal,
      // `finished` also looks at the state of the stream.
      isDirect: isDirect && !isFinished,
    });
  }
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
