// Decides what happens to each request. One trial runs at a time, so that only its own copies meet.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { threadId } from 'node:worker_threads';
import { safeMethods, type TrialStep } from '../../model/schedule/trials.ts';
import { type Copy, copyContext, findSender, publish } from './copyContext.ts';
import { Entrance } from './entrance.ts';
import type { Meeting } from './meeting.ts';
import { after } from './realTimers.ts';
import { type Exchange, maxUploadBytes, Trial } from './trial.ts';

export class Reception {
  readonly #entrance = new Entrance();
  readonly #meeting: Meeting;
  #trialCount = 0;
  /** That of this thread, or of another one whose copies have sent requests here. Empty if there is none. */
  #runningTrial = '';
  #guestCount = 0;
  #own: Trial | undefined;
  /** By trial of any thread: how many requests of its copies are open here. */
  readonly #nestedCounts = new Map<string, number>();

  constructor(meeting: Meeting) {
    this.#meeting = meeting;
  }

  isRunning(trial: string): boolean {
    return trial === this.#runningTrial || this.#nestedCounts.has(trial);
  }

  noteCrash(): void {
    this.#own?.end('crashed');
  }

  receive(exchange: Exchange, deliver: () => unknown): unknown {
    const { request, response } = exchange;
    // A library can make up a request, as `fastify.inject` does, or emit one again.
    if (!(request.socket?.readable && 'parser' in request.socket)) return deliver();

    const copy = this.#entrance.copyOf(request.socket);
    if (copy !== undefined) {
      publish({ step: 'copy', ...copy, response });
      response.once('close', () => copy.trial === this.#runningTrial && this.#meeting.noteAnswer(copy.copy));
      return copyContext.run(copy, deliver);
    }
    const sender = findSender(request);
    if (sender !== undefined) {
      publish({ step: 'nested', ...sender, response });
      this.#countNested(sender.trial, response);
      this.#join(sender, response);
      return copyContext.run(sender, deliver);
    }

    // A pipelined request must not overtake the one that is being copied.
    const isBehindTrial = response.socket === null && this.#own !== undefined;
    if (isBehindTrial) return Boolean(response.once('socket', () => after(0, () => this.receive(exchange, deliver))));
    if (safeMethods.includes(request.method!)) return deliver();
    const obstacle = this.#findObstacle(request);
    if (obstacle === undefined) return this.#startTrial(exchange);
    publish({ step: obstacle, trial: '', response });
    return deliver();
  }

  #findObstacle({ socket, headers }: IncomingMessage): TrialStep | undefined {
    if ('encrypted' in socket) return 'tls';
    if (Number(headers['content-length']) > maxUploadBytes) return 'upload';
    return this.#runningTrial === '' ? undefined : 'busy';
  }

  #startTrial(exchange: Exchange): true {
    const id = `${process.pid}.${threadId}.${++this.#trialCount}`;
    this.#runningTrial = id;
    this.#own = new Trial(id, exchange, this.#entrance, this.#meeting, () => {
      this.#runningTrial = '';
      this.#own = undefined;
    });
    void this.#own.run();
    return true;
  }

  #countNested(trial: string, response: ServerResponse): void {
    const counts = this.#nestedCounts;
    counts.set(trial, (counts.get(trial) ?? 0) + 1);
    response.once('close', () => (counts.get(trial) === 1 ? counts.delete(trial) : counts.set(trial, counts.get(trial)! - 1)));
  }

  /** The copies of another thread meet here, for as long as one of their requests is open. */
  #join({ trial, copy }: Copy, response: ServerResponse): void {
    const isFree = this.#runningTrial === '';
    const isOfGuests = this.#guestCount > 0 && trial === this.#runningTrial;
    if (copy === 'repetition' || !(isFree || isOfGuests)) return;
    if (isFree) this.#meeting.open(trial);
    this.#runningTrial = trial;
    this.#guestCount++;
    response.once('close', () => {
      this.#meeting.noteAnswer(copy);
      if (--this.#guestCount > 0) return;
      this.#meeting.close();
      this.#runningTrial = '';
    });
  }
}
