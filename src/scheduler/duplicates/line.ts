// The line of commands on one connection to a database: those that are held, and those that wait for their answers.

import type { CommandWrite, Holder } from '../servers/heldConnection.ts';
import { copyContext } from './copyContext.ts';

/** `mayPublish`: whether other connections can see a change once these commands have run. */
type HoldDecision = (write: CommandWrite, mayPublish: boolean) => boolean;

export class Line implements Holder {
  isInTransaction = false;
  readonly #mustHold: HoldDecision;
  readonly #onClose: () => void;
  readonly #held: CommandWrite[] = [];
  #answerCount = 0;
  /** The number of answers that ends the last command that has left, and the last one of a copy. A blocking command does not count. */
  readonly #lastAnswer = { ofAll: 0, ofCopy: 0 };

  constructor(mustHold: HoldDecision, onClose: () => void) {
    this.#mustHold = mustHold;
    this.#onClose = onClose;
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  get isConnecting(): boolean {
    return this.#answerCount === 0;
  }

  get awaitsAnswer(): boolean {
    return this.#answerCount < this.#lastAnswer.ofAll;
  }

  get worksForCopy(): boolean {
    return this.#answerCount < this.#lastAnswer.ofCopy;
  }

  offer(write: CommandWrite): void {
    const roles = write.statements.map(({ role }) => role);
    const mayPublish = roles.includes('commit') || (roles.includes('write') && !this.isInTransaction);
    if (copyContext.getStore() !== undefined && !roles.includes('blocking')) this.#lastAnswer.ofCopy = write.lastAnswer;
    // The decision can release the earlier commands, so it comes first.
    if (this.#mustHold(write, mayPublish) || this.isHolding) this.#held.push(write);
    else this.#noteSent(write);
  }

  flush(): void {
    for (const write of this.#held.splice(0)) {
      this.#noteSent(write);
      write.send();
    }
  }

  answered(count: number, isInTransaction: boolean): void {
    this.#answerCount = count;
    this.isInTransaction = isInTransaction;
  }

  close(): void {
    this.flush();
    this.#onClose();
  }

  #noteSent({ statements, lastAnswer }: CommandWrite): void {
    if (statements.every(({ role }) => role !== 'blocking')) this.#lastAnswer.ofAll = lastAnswer;
  }
}
