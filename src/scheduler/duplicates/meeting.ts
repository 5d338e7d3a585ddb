// Makes two copies of a request overlap: neither may publish a write before the other one has come as far.
//
//     first     SELECT   UPDATE (held) ··········· leaves
//     second             SELECT          UPDATE    leaves
//
// A write in a transaction is invisible to others, so there its COMMIT is held. A correct program can make the second copy wait for the
// first, with a lock or a pool of one connection. Nothing tells a client about that, so a hold ends if the other copy does not go on.

import type { CopyName } from '../../model/schedule/trials.ts';
import type { CommandWrite, Holder } from '../servers/heldConnection.ts';
import { realMs } from '../virtualTime.ts';
import { copyContext, publish } from './copyContext.ts';
import { Line } from './line.ts';
import { after, sleep } from './realTimers.ts';

type Side = Exclude<CopyName, 'repetition'>;

interface Progress {
  writeCount: number;
  /** Whether it has ended, or has let a hold run out. Nothing is held for it until it writes again. */
  isAway: boolean;
}

interface Hold {
  readonly side: Side;
  readonly line: Line;
  readonly sinceMs: number;
  /** Both copies do the same work, so the other one gets twice the time that this one has taken. */
  readonly patienceMs: number;
  cancelTimer: () => void;
}

/** No server tells a client that it waits for a lock. So a hold ends once the other copy has been still for at least this long. */
const minPatienceMs = 100;
const maxHoldMs = 2000;
/** Work can go on after an answer. It counts as over when no command has been sent for this time. */
const quietMs = 5;
const maxWorkAfterAnswerMs = 1000;

function otherThan(side: Side): Side {
  return side === 'first' ? 'second' : 'first';
}

export class Meeting {
  readonly #lines = new Set<Line>();
  /** Empty while no copies are to meet. */
  #trial = '';
  #progress = createProgress();
  #hold: Hold | undefined;
  #releasedMs = 0;
  #commandCount = 0;

  open(trial: string): void {
    this.close();
    this.#trial = trial;
    this.#progress = createProgress();
    this.#releasedMs = realMs();
  }

  close(): void {
    this.#trial = '';
    this.#release();
  }

  noteAnswer(copy: CopyName): void {
    if (copy === 'repetition') return;
    this.#progress[copy].isAway = true;
    if (this.#hold?.side === otherThan(copy)) this.#release();
  }

  /** Resolves when the copies have no more work in a database. */
  async whenQuiet(): Promise<void> {
    const endMs = realMs() + maxWorkAfterAnswerMs;
    let countBefore: number;
    do {
      countBefore = this.#commandCount;
      await sleep(quietMs);
    } while (realMs() < endMs && (this.#commandCount > countBefore || [...this.#lines].some((line) => line.worksForCopy)));
  }

  addConnection(): Holder {
    const line: Line = new Line(
      (write, mayPublish) => this.#mustHold(line, write, mayPublish),
      () => this.#lines.delete(line),
    );
    this.#lines.add(line);
    return line;
  }

  #mustHold(line: Line, { statements }: CommandWrite, mayPublish: boolean): boolean {
    if (copyContext.getStore() !== undefined) this.#commandCount++;
    const side = this.#findSide();
    if (side === undefined) return false;
    const own = this.#progress[side];
    const other = this.#progress[otherThan(side)];
    const writeCount = statements.filter(({ role }) => role === 'write').length;
    own.writeCount += writeCount;
    if (writeCount > 0) own.isAway = false;

    if (this.#hold?.side === otherThan(side)) {
      if (own.writeCount >= other.writeCount) this.#release();
      else this.#restartTimer(this.#hold);
    }

    const isAhead = own.writeCount > other.writeCount;
    if (!mayPublish || !isAhead || other.isAway) return false;
    this.#hold ??= this.#startHold(side, line);
    return true;
  }

  /** A pool with callbacks runs them in any context. A command without that of a copy is presumed to come from the one that is not held. */
  #findSide(): Side | undefined {
    if (this.#trial === '') return undefined;
    const sender = copyContext.getStore();
    if (sender?.trial === this.#trial && sender.copy !== 'repetition') return sender.copy;
    return this.#hold === undefined ? 'first' : otherThan(this.#hold.side);
  }

  #startHold(side: Side, line: Line): Hold {
    const sinceMs = realMs();
    const patienceMs = Math.min(maxHoldMs, Math.max(minPatienceMs, 2 * (sinceMs - this.#releasedMs)));
    const hold = { side, line, sinceMs, patienceMs, cancelTimer: (): void => {} };
    this.#restartTimer(hold);
    return hold;
  }

  #restartTimer(hold: Hold): void {
    if (realMs() - hold.sinceMs >= maxHoldMs) return;
    hold.cancelTimer();
    hold.cancelTimer = after(hold.patienceMs, () => this.#runOut(hold));
  }

  #runOut(hold: Hold): void {
    // Without a transaction, the held copy has no lock for which the server could make a command wait.
    const isOnlySlow = (line: Line): boolean => line.isConnecting || (line.awaitsAnswer && !hold.line.isInTransaction);
    const hasTimeLeft = realMs() - hold.sinceMs < maxHoldMs;
    if (hasTimeLeft && [...this.#lines].some(isOnlySlow)) return this.#restartTimer(hold);

    const waiting = otherThan(hold.side);
    this.#progress[waiting].isAway = true;
    publish({ step: 'waited', trial: this.#trial, copy: waiting });
    this.#release();
  }

  #release(): void {
    this.#hold?.cancelTimer();
    this.#hold = undefined;
    this.#releasedMs = realMs();
    for (const line of this.#lines) line.flush();
  }
}

function createProgress(): Record<Side, Progress> {
  return { first: { writeCount: 0, isAway: false }, second: { writeCount: 0, isAway: false } };
}
