// Replays the values of one thread: numbers its calls, scopes and objects, and finds the call from which each one was made.

import { eventCode, markCode, shapeCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { numberOf, type StoredValue } from '../../model/facts/fields.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { valueShapes } from '../../model/facts/spots.ts';
import type { Spot } from '../../model/trace/values.ts';
import type { ValueRows } from '../rows/valueRows.ts';
import { decodeSpot } from './decodeSpot.ts';
import type { ThreadTasks } from './threadTasks.ts';

interface FunctionSpots {
  readonly siblings: Spot[];
  /** By the index of a spot: its position in `ValueRows.spots`. */
  readonly positions: number[];
}

/** A spot is an object with many fields. */
const rowsPerSpot = 4;

export class ValueReplay {
  isRecorded = false;
  /** In rows of values. */
  size = 0;
  readonly #thread: ThreadTasks;
  readonly #rows: ValueRows | undefined;
  #lookups: Lookups | undefined;

  /** Totals have no `rows`. */
  constructor(thread: ThreadTasks, rows: ValueRows | undefined) {
    this.#thread = thread;
    this.#rows = rows;
  }

  /** @returns whether the observation is one of `--variables` */
  take(observation: Observation): boolean {
    if (observation.kind === 'memoryStep') this.#place(observation);
    if (observation.kind === 'valueFile') this.#rows?.files.set(observation.path, observation.key);
    else if (observation.kind !== 'variablesRecorded') return false;
    this.isRecorded = true;
    return true;
  }

  /** Gives a step on shared memory its event, and a view the number of its object. */
  #place(step: Observation<'memoryStep'>): void {
    if (this.#rows === undefined) return;
    const { events, stack, texts } = this.#thread;
    const event = events.add(step.timeNs, eventCode.mark, stack.task, step.source, -1, texts.intern(step.step), markCode.memoryStep);
    Object.assign(step, { event, subject: step.step === 'view' ? (this.#lookups?.ownerOf(step.subject) ?? 0) : step.subject });
  }

  /** Takes the fields of the observation `spot`. */
  define(source: number, fields: readonly StoredValue[]): void {
    if (this.#thread.stack.task < 0 && this.#thread.root < 0) return;
    this.isRecorded = true;
    if (this.#rows === undefined) return;
    this.#lookups ??= new Lookups(this.#rows);
    const { siblings, positions } = entryOf(this.#lookups.functions, source, () => ({ siblings: [], positions: [] }));
    // A checkpoint repeats the spots.
    if (numberOf(fields[0]) !== siblings.length) return;
    const spot = decodeSpot(fields, this.#thread.texts.fileOf(source), siblings);
    if (spot === undefined) return;
    siblings.push(spot);
    positions.push(this.#rows.spots.push(spot) - 1);
    this.size += rowsPerSpot;
  }

  /** Takes the fields of the observation `value` undecoded, because there are millions. */
  add(source: number, fields: readonly StoredValue[]): void {
    const rows = this.#rows;
    const lookups = this.#lookups;
    const { stack, root, events, nowNs } = this.#thread;
    const position = lookups?.functions.get(source)?.positions[numberOf(fields[0])];
    const shape = (numberOf(fields[2]) || 1) - 1;
    this.isRecorded = true;
    if (rows === undefined || lookups === undefined || position === undefined || valueShapes[shape] === undefined) return;
    const { role, use } = rows.spots[position];
    const id = numberOf(fields[1]);
    const scope = numberOf(fields[3]);
    const identity = numberOf(fields[4]);
    const running = this.#runningFrame(rows, lookups.stack);
    const isMissed = shape === shapeCode.missed;
    const frame = isMissed ? running : lookups.frameOf(id, role === 'enter' ? running : -1, role === 'enter' ? scope : 0);
    const row = rows.add(position, frame, shape, typeof fields[5] === 'string' ? fields[5] : '');
    this.size++;
    rows.identity[row] = shape > shapeCode.masked ? lookups.ownerOf(identity) : identity;
    rows.scope[row] = lookups.ownerOf(role === 'enter' ? id : scope);
    rows.task[row] = stack.task < 0 ? root : stack.task;
    rows.slice[row] = stack.top?.slice ?? -1;
    rows.nextEvent[row] = events.length;
    rows.timeNs[row] = nowNs;
    rows.previous[row] = isMissed ? -1 : rows.frames.last[frame];
    if (isMissed) return;
    rows.frames.last[frame] = row;
    if (role === 'pass') lookups.frames.set(scope, frame);
    if (frame !== running) lookups.continueIn(frame);
    if (role === 'exit' || use === 'yielded' || use === 'awaited') lookups.stack.pop();
  }

  /** A call is no longer running once the slice of its last row has ended, also if no probe has told that it waits. */
  #runningFrame(rows: ValueRows, frames: number[]): number {
    const { stack } = this.#thread;
    for (; frames.length > 0; frames.pop()) {
      const row = rows.frames.last[frames[frames.length - 1]];
      const depth = stack.find(rows.task[row]);
      if (rows.slice[row] < 0 || (depth >= 0 && stack.frameAt(depth).slice === rows.slice[row])) return frames[frames.length - 1];
    }
    return -1;
  }
}

class Lookups {
  /** By source. */
  readonly functions: Map<number, FunctionSpots> = new Map();
  /** By the id of a call or a pass. */
  readonly frames: Map<number, number> = new Map();
  /** The frames that are running. */
  readonly stack: number[] = [];
  /** By frame: its last position in {@link stack}. */
  readonly #depths: number[] = [];
  readonly #owners = new Map<number, number>([[0, 0]]);
  readonly #rows: ValueRows;

  constructor(rows: ValueRows) {
    this.#rows = rows;
  }

  /** Calls, passes and objects have their ids from one counter. */
  ownerOf(id: number): number {
    const known = this.#owners.get(id);
    if (known !== undefined) return known;
    this.#owners.set(id, this.#rows.ownerCount);
    return this.#rows.ownerCount++;
  }

  frameOf(id: number, caller: number, outerId: number): number {
    const { frames, length } = this.#rows;
    const known = this.frames.get(id);
    if (known !== undefined) return known;
    this.frames.set(id, frames.length);
    return frames.add(length, caller < 0 ? -1 : frames.last[caller], this.ownerOf(outerId));
  }

  /** The frames above one that continues have ended without a probe. */
  continueIn(frame: number): void {
    const depth = this.#depths[frame] ?? 0;
    if (this.stack[depth] === frame) this.stack.length = depth + 1;
    else this.#depths[frame] = this.stack.push(frame) - 1;
  }
}
