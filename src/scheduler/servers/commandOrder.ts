// Decides when a held command may leave for its server.
//
// A has locked a row, and the UPDATE of B gets turn 5. The COMMIT of A waits for its answer, which can't come. No server tells a client
// that it waits for a lock, so the COMMIT takes turn 6 after a while, with 5 logged as unanswered. A replay gives each command its
// recorded turn, and goes on without an answer only where the recording did. Timers and other callbacks run meanwhile.

import type { Overtaking, Plan } from '../../model/schedule/contract.ts';
import type { StepId, ThreadSchedule } from '../../model/schedule/schedule.ts';
import type { Replay } from '../loop/followSchedule.ts';
import type { ThreadLog } from '../threadLog.ts';
import { realMs } from '../virtualTime.ts';
import { Backlog } from './backlog.ts';
import type { Turns } from './turns.ts';

/** How long a command waits for the answer to the one before it. Once it is that late, it waits less, so that slow queries still overlap. */
const patienceMs = { usual: 100, whenLate: 10 };
/**
 * A held command and its neighbors wait longer for each other, because the run is about their order. After a whole second, Postgres would
 * choose another victim of a deadlock than in a replay.
 */
const heldPatienceMs = 500;

export interface Ticket {
  isBlocked(isDue: boolean): boolean;
  /** Returns the number of its turn. */
  take(): number;
  /** The command leaves without a turn. */
  cancel(): void;
}

interface OrderParts {
  readonly turns: Turns;
  readonly plan: Plan;
  readonly log: ThreadLog;
  readonly replay: Replay | undefined;
  readonly recorded: ThreadSchedule['turns'];
}

export class CommandOrder {
  readonly #parts: OrderParts;
  readonly #backlog = new Backlog();
  /** The turn that this thread has taken for a step that has yet to run. */
  #claim: { readonly id: StepId; readonly turn: number } | undefined;

  constructor(parts: OrderParts) {
    this.#parts = parts;
  }

  ticketFor(id: StepId, shape: number): Ticket {
    const { plan, log, replay, recorded } = this.#parts;
    const recordedShape = recorded?.[id]?.shape;
    if (recordedShape !== undefined && recordedShape !== shape) replay?.noteOtherStatement();
    const { overtaking } = plan;
    return overtaking?.thread === log.name && overtaking.id === id ? this.#reserve(overtaking) : this.#queue(id);
  }

  #queue(id: StepId): Ticket {
    const { turns, replay } = this.#parts;
    let dueSinceMs: number | undefined;
    return {
      isBlocked: (isDue) => {
        if (replay?.nextStep !== undefined) return replay.nextStep !== id || this.#awaitsRecorded(id);
        if (this.#claim !== undefined) return this.#claim.id !== id;
        if (!isDue) return false;
        dueSinceMs ??= realMs();
        this.#backlog.add(id, realMs());
        const ownMs = this.#ownPatienceMs(dueSinceMs);
        const { last } = turns;
        if (!turns.isOver(last, ownMs + this.#extraPatienceMs(last)) || !turns.tryToTake(last + 1)) return true;
        this.#backlog.delete(id);
        this.#claim = { id, turn: last + 1 };
        return false;
      },
      take: () => this.#takeClaim(id) ?? turns.take(turns.last + 1),
      cancel: () => {
        this.#backlog.delete(id);
        const turn = this.#takeClaim(id);
        if (turn !== undefined) turns.end(turn);
      },
    };
  }

  #ownPatienceMs(dueSinceMs: number): number {
    if (this.#backlog.overflows(realMs())) return 0;
    return realMs() - dueSinceMs < patienceMs.usual ? patienceMs.usual : patienceMs.whenLate;
  }

  /** A reserved turn first waits for the one before it. */
  #extraPatienceMs(turn: number): number {
    const { turns, plan } = this.#parts;
    if (plan.overtaking === undefined || !turns.isReserved(turn)) return 0;
    return turns.isUsed(turn) ? heldPatienceMs : plan.overtaking.minMs + 2 * heldPatienceMs;
  }

  #takeClaim(id: StepId): number | undefined {
    const claim = this.#claim;
    if (claim?.id !== id) return undefined;
    this.#claim = undefined;
    return claim.turn;
  }

  #awaitsRecorded(id: StepId): boolean {
    const { turns, recorded } = this.#parts;
    const turn = recorded?.[id];
    if (turn === undefined) return !turns.isOver(turns.last, patienceMs.usual);
    const isNext = turns.isOver(turn.number - 1, patienceMs.usual);
    return !isNext || turns.openBefore(turn.number).some((open) => !turn.unanswered.includes(open));
  }

  #reserve({ id, count, minMs, maxMs }: Overtaking): Ticket {
    const { turns, log } = this.#parts;
    const sinceMs = realMs();
    const reserved = turns.reserve(turns.last + count + 1);
    /** Set if too few commands have come. */
    let queued: Ticket | undefined;
    return {
      isBlocked: (isDue) => {
        if (queued !== undefined) return queued.isBlocked(isDue);
        const waitedMs = realMs() - sinceMs;
        if (turns.last === reserved) return waitedMs < minMs || this.#claim !== undefined || !turns.isOver(reserved - 1, heldPatienceMs);
        if (waitedMs < maxMs) return true;
        turns.end(reserved);
        queued = this.#queue(id);
        return true;
      },
      take() {
        log.write(['delay', id, realMs() - sinceMs]);
        return queued?.take() ?? turns.use(reserved);
      },
      cancel: () => (queued === undefined ? turns.end(reserved) : queued.cancel()),
    };
  }
}
