// Records obstacles: states of streams, requests and child processes that cause a hang if they last.

import { Budget } from '../../base/budget.ts';
import type { Part } from '../../base/guard.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { countLackingLine, refuse } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { Moment, Resource, Watch } from '../../resources/resource.ts';
import type { ObstacleState } from '../../resources/states.ts';
import type { UserFrames } from '../../resources/userStacks.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { Connection } from '../requests/connection.ts';

export type ReadObstacle = (subject: object, obstacle: Obstacle) => ObstacleState;
/** A site of a probe, or a frame. 0 ends the watch, and undefined stands for a line that the budget for stacks has refused. */
type Line = number | Frame | undefined;

/** A blocked stream is garbage, and its obstacle would vanish with it. So this many are kept alive. */
let spareHolds = 20;
let lastId = 0;
/** Limits the cost at level `watch`, at which obstacles are no findings. */
const admission = new Budget(300, 50e6);

/** By response: the id of its obstacle, once the client has left. */
const abandoned = new SafeWeakMap<object, number>();

/** A handler that responds after its client has left was slow, and not stuck. */
export const lateResponses: Feature = {
  name: 'obstacles',
  level: 'watch',
  start: ({ recorder }) => ({
    responding(response) {
      const obstacle = abandoned.get(response);
      if (obstacle === undefined) return;
      abandoned.delete(response);
      recorder.observe('obstacleCleared', 0, { obstacle, isAbandoned: false });
    },
  }),
};

export class Obstacle implements Watch {
  readonly part: Part = 'obstacles';
  readonly read: ReadObstacle;
  /** A resource can have two: the writes of a stream can be stuck while its end is awaited. */
  readonly #id = ++lastId;
  readonly #tracer: Tracer;
  readonly #resource: Resource;
  readonly #seenNs: number;
  #state: ObstacleState = 'none';
  #held: object | undefined;
  #lacksLine = false;
  line: Line;
  /** Progress restarts the time of an obstacle. */
  hasProgressed = false;
  /** What a stream had to write when it was last read. */
  backlog = 0;

  constructor(tracer: Tracer, resource: Resource, line: Line, read: ReadObstacle) {
    this.#tracer = tracer;
    this.#resource = resource;
    this.#seenNs = tracer.recorder.clock.time;
    this.line = line;
    this.read = read;
  }

  update(subject: object | undefined, moment: Moment): boolean {
    if (subject === undefined && isOfStream(this.#state)) refuse('objects');
    const state = subject === undefined || this.line === 0 ? 'done' : this.read(subject, this);
    // An obstacle that is new at the exit has held up nothing.
    if (moment === 'exit' && state !== 'done') return true;
    const isOpen = state !== 'done' && state !== 'abandoned';
    if (subject !== undefined) this.#lacksLine = countLackingLine(this.#lacksLine, this.line === undefined && isOpen && state !== 'none');
    if (this.line !== undefined && (state !== this.#state || this.hasProgressed)) this.#change(state, subject!, this.line);
    return isOpen;
  }

  canDrop(): boolean {
    return this.#resource.hasEndedEarly;
  }

  #change(state: ObstacleState, subject: object, line: number | Frame): void {
    const { recorder, stacks } = this.#tracer;
    if (this.#state !== 'none') recorder.observe('obstacleCleared', 0, { obstacle: this.#id, isAbandoned: state === 'abandoned' }, true);
    if (this.#state === 'unansweredRequest' && state === 'abandoned') abandoned.set(subject, this.#id);
    this.#state = state;
    this.hasProgressed = false;
    if (this.#held !== undefined) spareHolds++;
    this.#held = spareHolds > 0 && isOfStream(state) ? subject : undefined;
    if (this.#held !== undefined) spareHolds--;
    if (state === 'none' || state === 'done' || state === 'abandoned') return;
    this.line = typeof line === 'number' ? line : stacks.siteOf(line);
    const requestNs = state === 'unansweredRequest' ? Connection.arrivalOf(subject) : 0;
    const fields = { obstacle: this.#id, thing: this.#resource.id, receivedNs: this.#seenNs, requestNs };
    recorder.observe(state, this.line, fields, true);
  }
}

function isOfStream(state: ObstacleState): boolean {
  return state === 'stuckWrite' || state === 'unreadTransform' || state === 'unreadStream';
}

/** A stack without user code gives 0, because no finding could name a line. */
export function lineOf(frames: UserFrames): Line {
  return frames && (frames[0] ?? 0);
}

export function obstacleOf(resource: Resource | undefined, read: ReadObstacle): Obstacle | undefined {
  for (let at = 0; resource !== undefined && at < resource.watches.length; at++) {
    const watch = resource.watches[at];
    if (watch instanceof Obstacle && watch.read === read) return watch;
  }
  return undefined;
}

function resourceFor({ recorder, registry }: Tracer, subject: object): Resource | undefined {
  return recorder.hasFullDetail ? registry.add(subject) : registry.admit(subject, admission);
}

/** Another call for the same subject and reader counts as progress, and replaces the line. */
export function watchObstacle(tracer: Tracer, subject: object, line: Line, read: ReadObstacle): void {
  const { registry } = tracer;
  const resource = line === 0 ? registry.of(subject) : resourceFor(tracer, subject);
  const known = obstacleOf(resource, read);
  if (known !== undefined) {
    known.line = line ?? known.line;
    known.hasProgressed = true;
  } else if (resource !== undefined && line !== 0) registry.watch(resource, subject, new Obstacle(tracer, resource, line, read));
}
