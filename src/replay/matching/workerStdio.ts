// Selects the messages that carry a worker's stdin, stdout and stderr from all messages on Node's internal port.

import type { UnmatchedReason } from '../../model/vocabulary.ts';
import { decodeStdio } from '../../model/wire/nodePorts.ts';
import type { MessageFacts, MessageSink } from './messageList.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Names messages after their stream. Ignores Node's internal messages, and receives without a send, which may be internal too. */
export class WorkerStdio implements MessageSink {
  readonly #messages: MessageSink;

  constructor(messages: MessageSink) {
    this.#messages = messages;
  }

  pair(sender: ThreadEndpoint, sendRow: number, receiver: ThreadEndpoint, receiveRow: number, facts: MessageFacts): void {
    const stdioMessage = factsOf(sender, sendRow, facts);
    if (stdioMessage !== null) this.#messages.pair(sender, sendRow, receiver, receiveRow, stdioMessage);
  }

  sent(sender: ThreadEndpoint, sendRow: number, reason: UnmatchedReason, facts: MessageFacts): void {
    const stdioMessage = factsOf(sender, sendRow, facts);
    if (stdioMessage !== null) this.#messages.sent(sender, sendRow, reason, stdioMessage);
  }

  received(): void {}
}

function factsOf(sender: ThreadEndpoint, sendRow: number, facts: MessageFacts): MessageFacts | null {
  const stdioMessage = decodeStdio(sender.of.operations.bytes[sendRow]);
  return stdioMessage === null ? null : { ...facts, bytes: stdioMessage.bytes, name: stdioMessage.stream };
}
