// Runs the trial of one request, and gives its client one answer.
//
//     client ── POST /members ──┬─ first        201
//                               ├─ second       201     at once
//                               └─ repetition   409     when both have ended
//            ←───── 201 ────────┘
//
// The client gets one of these answers, so that its scenario goes on.

import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { CopyName, TrialStep } from '../../model/schedule/trials.ts';
import { publish } from './copyContext.ts';
import type { Entrance } from './entrance.ts';
import { asksOnlyForQueries } from './graphqlBodies.ts';
import type { Meeting } from './meeting.ts';
import { after } from './realTimers.ts';
import { type Ending, SentCopy } from './sentCopy.ts';

export interface Exchange {
  readonly server: Server;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

export const maxUploadBytes: number = 16 << 20;
/** A client can wait for the answer before it ends its body. */
const maxUploadMs = 2000;

export class Trial {
  readonly #id: string;
  readonly #exchange: Exchange;
  readonly #entrance: Entrance;
  readonly #meeting: Meeting;
  /** The last one has the latest answer. */
  readonly #copies = new Set<SentCopy>();
  readonly #body: Buffer[] = [];
  readonly #onEnd: () => void;
  #stopWaiting: (ending: Ending) => void = () => {};
  #isOver = false;

  constructor(id: string, exchange: Exchange, entrance: Entrance, meeting: Meeting, onEnd: () => void) {
    this.#onEnd = onEnd;
    this.#id = id;
    this.#exchange = exchange;
    this.#entrance = entrance;
    this.#meeting = meeting;
  }

  /** Resolves when the client gets its answer. It never rejects. */
  async run(): Promise<void> {
    const { response } = this.#exchange;
    publish({ step: 'relayed', trial: this.#id, response });
    response.once('close', () => this.end('aborted'));
    try {
      const isWhole = await this.#readBody();
      if (!isWhole) this.end(await this.#passUploadOn());
      else if (asksOnlyForQueries(Buffer.concat(this.#body))) await this.#passQueryOn();
      else this.end(await this.#sendThreeTimes());
      await this.#answerClient();
    } catch {
      response.destroy();
    }
  }

  /** Lets the next trial start, and sends no further copy. Only the first call counts. */
  end(step: TrialStep): void {
    if (this.#isOver) return;
    this.#isOver = true;
    publish({ step, trial: this.#id });
    this.#meeting.close();
    this.#onEnd();
    this.#stopWaiting('unanswered');
  }

  /** Resolves to whether the body is whole. */
  #readBody(): Promise<boolean> {
    const { request } = this.#exchange;
    return new Promise((resolve) => {
      let bytes = 0;
      const stop = (): void => {
        cancelTimer();
        request.off('data', keep).pause();
        resolve(request.readableEnded);
      };
      const keep = (chunk: Buffer): void => {
        this.#body.push(chunk);
        bytes += chunk.length;
        if (bytes > maxUploadBytes) stop();
      };
      const cancelTimer = after(maxUploadMs, stop);
      request.on('data', keep).once('end', stop);
    });
  }

  async #passUploadOn(): Promise<'upload'> {
    const [copy] = (await this.#open(['first'])) as [SentCopy];
    copy.request.write(Buffer.concat(this.#body));
    const { request } = this.#exchange;
    request.pipe(copy.request, { end: false });
    if (request.readableEnded) copy.end();
    else request.once('end', () => copy.end());
    return 'upload';
  }

  /** The trial ends first, so that a mutation that arrives meanwhile gets its own. */
  async #passQueryOn(): Promise<void> {
    this.end('query');
    const [copy] = (await this.#open(['first'])) as [SentCopy];
    copy.end(Buffer.concat(this.#body));
  }

  async #sendThreeTimes(): Promise<Ending> {
    const atOnce = await this.#open(this.#isOver ? ['first'] : ['first', 'second']);
    if (!this.#isOver) this.#meeting.open(this.#id);
    const ending = await this.#send(atOnce);
    if (ending !== 'completed' || this.#isOver) return ending;
    this.#meeting.close();
    return this.#send(await this.#open(['repetition']));
  }

  async #open(names: readonly CopyName[]): Promise<readonly SentCopy[]> {
    const { server, request } = this.#exchange;
    const sockets = await Promise.all(names.map((copy) => this.#entrance.connect(server, request.socket, { trial: this.#id, copy })));
    const copies = sockets.map((socket) => new SentCopy(request, socket));
    for (const copy of copies) this.#copies.add(copy);
    return copies;
  }

  async #send(copies: readonly SentCopy[]): Promise<Ending> {
    const body = Buffer.concat(this.#body);
    for (const copy of copies) copy.end(body);

    const ending = await new Promise<Ending>((resolve) => {
      this.#stopWaiting = resolve;
      const open = new Set(copies);
      for (const copy of copies)
        void copy.ending.then((own) => {
          open.delete(copy);
          this.#copies.delete(copy);
          this.#copies.add(copy);
          if (own !== 'completed' || open.size === 0) resolve(own);
        });
    });
    if (ending === 'completed') await this.#meeting.whenQuiet();
    return ending;
  }

  async #answerClient(): Promise<void> {
    const { response } = this.#exchange;
    const copies = [...this.#copies];
    const hangUp = (): void => {
      for (const { request } of copies) request.destroy();
    };
    if (response.destroyed) return hangUp();
    response.once('close', hangUp);

    await Promise.race(copies.map(({ started }) => started));
    const chosen = chooseAnswer(copies);
    for (const copy of copies) if (copy !== chosen) copy.request.destroy();
    chosen.relayTo(response);
  }
}

/**
 * The client expects the most successful status, and rather one that the repetition has not got, such as 201 instead of 200. Of the answers
 * with that status it gets the last, because a token in an earlier one may be revoked by now. `copies`: in the order of their answers.
 */
function chooseAnswer(copies: readonly SentCopy[]): SentCopy {
  const statuses = new Map(copies.map((copy) => [copy, copy.effectiveStatus]));
  const statusOf = (copy: SentCopy): number => statuses.get(copy)!;
  const classOf = (copy: SentCopy): number => Math.floor(statusOf(copy) / 100);
  const bestClass = Math.min(...copies.map(classOf));
  const best = copies.filter((copy) => classOf(copy) === bestClass);
  const expected = best.find((copy) => statusOf(copy) !== statusOf(copies.at(-1)!)) ?? best[0]!;
  return copies.findLast((copy) => statusOf(copy) === statusOf(expected))!;
}
