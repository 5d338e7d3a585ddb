// TCP keep-alive in virtual time, as Linux does it: an idle connection ends if its probes get a reset or no answer.

import type { KeepAliveTimes } from '../../model/schedule/lockstep.ts';
import type { Agenda, Lane } from './agenda.ts';

export interface ProbedConnection {
  /** What a probe would get now. */
  probe(): 'answer' | 'reset' | 'silence';
  fail(reason: 'reset' | 'timedOut'): void;
}

/** The probes of a healthy connection are not on the agenda, so they cost nothing and keep no run going. */
export class KeepAlive {
  readonly #agenda: Agenda;
  readonly #times: KeepAliveTimes;
  readonly #connection: ProbedConnection;
  readonly #lane: Lane;
  #heardMs: number;
  #isProbing = false;

  constructor(agenda: Agenda, times: KeepAliveTimes, connection: ProbedConnection) {
    this.#agenda = agenda;
    this.#times = times;
    this.#connection = connection;
    this.#lane = { items: [], isBlocked: () => !this.#isProbing && connection.probe() === 'answer' };
    this.#heardMs = agenda.nowMs;
    this.restart();
  }

  /** To be called when something has arrived from the peer. */
  restart(): void {
    this.stop();
    this.#heardMs = this.#agenda.nowMs;
    this.#agenda.add(this.#lane, this.#heardMs, () => this.#startProbing());
  }

  stop(): void {
    this.#isProbing = false;
    this.#lane.items.length = 0;
  }

  /** Until now, the peer has answered one probe after each idle time. */
  #startProbing(): void {
    const { idleMs } = this.#times;
    const answered = Math.floor((this.#agenda.nowMs - this.#heardMs) / idleMs);
    this.#isProbing = true;
    this.#agenda.add(this.#lane, this.#heardMs + (answered + 1) * idleMs, () => this.#probe(0));
  }

  #probe(unanswered: number): void {
    const result = unanswered < this.#times.count ? this.#connection.probe() : 'timedOut';
    if (result === 'answer') this.restart();
    else if (result !== 'silence') this.#connection.fail(result);
    else this.#agenda.add(this.#lane, this.#agenda.nowMs + this.#times.intervalMs, () => this.#probe(unanswered + 1));
  }
}
