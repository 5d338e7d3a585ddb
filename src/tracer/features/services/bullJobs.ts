// Recognizes the scripts with which BullMQ adds and takes jobs, by their keys and by the shape of their answers.

import type { Conversation } from './decoder.ts';

export interface JobScript {
  /** The common prefix of the queue's keys. */
  readonly queue: string;
  /** It adds a job if it has the counter of ids among its keys. Otherwise, it may take one. */
  readonly adds: boolean;
  /** Of the last byte of the command. */
  readonly offset: number;
}

export class BullJobs {
  readonly #conversation: Conversation;

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
  }

  /** `items`: the first arguments of `EVAL` or `EVALSHA`, with the number of keys at position 2. */
  scriptOf(items: readonly string[], offset: number): JobScript | undefined {
    const end = 3 + Number(items[2]);
    const has = (key: string): boolean => {
      for (let at = 3; at < end && at < items.length; at++) if (items[at] === key) return true;
      return false;
    };
    for (let at = 3; at < end && at < items.length; at++) {
      if (!items[at]!.endsWith(':meta')) continue;
      const queue = items[at]!.slice(0, -'meta'.length);
      if (!has(`${queue}events`)) break;
      const adds = has(`${queue}id`);
      return adds || has(`${queue}active`) ? { queue, adds, offset } : undefined;
    }
    return undefined;
  }

  /** An add returns the id of its job. A take returns the fields of the job, and then its id. */
  onAnswer({ queue, adds, offset }: JobScript, scalar: string, items: readonly string[], answerOffset: number): void {
    // A negative number is the code of an error.
    if (adds && scalar !== '' && scalar[0] !== '-') this.#conversation.link('job', 'put', offset, [queue, scalar]);
    else if (!adds && items.length >= 2 && items[0]![0] === '*' && items[0] !== '*-1')
      this.#conversation.link('job', 'take', answerOffset, [queue, items[1]!]);
  }
}
