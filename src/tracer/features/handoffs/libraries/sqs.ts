// The client of Amazon SQS, and sqs-consumer. The client calls no handler, so the function that awaits a batch is its handler.

import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Delivered, Id } from '../items.ts';
import type { Library } from '../library.ts';
import { type Sent, settleWith } from '../sent.ts';

interface Message {
  readonly MessageId: string;
  readonly MD5OfBody?: string;
  readonly Attributes?: { readonly ApproximateReceiveCount?: string };
}

interface Accepted {
  readonly MessageId?: string;
  readonly MD5OfMessageBody?: string;
}

interface Response {
  readonly output: Accepted & { Messages?: Message[]; Successful?: (Accepted & { Id: string })[] };
}

interface Consumer {
  readonly queueUrl: string;
  readonly shouldDeleteMessages?: boolean;
  readonly handleMessage?: unknown;
  readonly handleMessageBatch?: unknown;
}

const middleware = /\/middleware-sdk-sqs\/dist-cjs\/index\.js$/;
const consumer = /\/sqs-consumer\/dist\/(?:cjs\/|esm\/)?consumer\.js$/;
/** The queues whose messages sqs-consumer passes to a handler. */
const consumed = new Set<unknown>();

export const sqs: Library = {
  name: 'SQS',
  kind: 'message',
  hasTakers: true,
  packages: { '@aws-sdk/middleware-sdk-sqs': ['3.500', '4'], 'sqs-consumer': ['10.0', '16'] },
  points: [
    {
      file: middleware,
      inside: /sendMessageMiddleware/,
      call: /next/,
      values: 'args.input',
      start: (handoffs, [input]: [unknown]) => settleWith([send(handoffs, input, input)], ({ output }: Response) => idOf(output)),
    },
    {
      file: middleware,
      inside: /sendMessageBatchMiddleware/,
      call: /next/,
      values: 'args.input',
      start(handoffs, [input]: [unknown]) {
        const listed = dataProperty(input, 'Entries');
        const entries: readonly unknown[] = Array.isArray(listed) ? listed : [];
        const sends = entries.map((entry) => send(handoffs, input, entry));
        return settleWith(sends, ({ output }: Response, at) => {
          const result = output.Successful?.find(({ Id }) => Id === dataProperty(entries[at], 'Id'));
          return result && idOf(result);
        });
      },
    },
    {
      file: middleware,
      inside: /receiveMessageMiddleware/,
      call: /next/,
      values: 'args.input',
      start(handoffs, [input]: [unknown]) {
        const url = dataProperty(input, 'QueueUrl');
        if (consumed.has(url)) return undefined;
        handoffs.takers.asksForMore();
        const offer = ({ output }: Response): unknown =>
          output.Messages?.length && handoffs.takers.offer(output, () => handoffs.handle({ items: itemsOf(url, output.Messages!) }));
        return { fulfilled: offer };
      },
    },
    { file: consumer, inside: /poll/, values: 'this.queueUrl', start: (_, [url]: [string]) => void consumed.add(url) },
    {
      file: consumer,
      call: /this\.handleMessage(?:Batch)?/,
      values: 'this',
      start: (handoffs, [self]: [Consumer], [taken]: [Message | Message[]]) =>
        handoffs.handle({
          items: itemsOf(self.queueUrl, [taken].flat()),
          handler: self.handleMessageBatch ?? self.handleMessage,
          key: [taken],
          isSettledByLibrary: true,
          willRetry: () => true,
        }),
    },
    {
      file: consumer,
      call: /this\.execute(?:Batch)?Handler/,
      values: 'this',
      start: (handoffs, [self]: [Consumer], [taken]: [Message | Message[]]) => observeHandler(handoffs, self, taken),
    },
    {
      file: consumer,
      call: /this\.deleteMessage(?:Batch)?/,
      values: "typeof messages === 'object' ? messages : message",
      start: (handoffs, [taken]: [Message | Message[]], [acknowledged]: [unknown]) => ({
        // Only the later versions say which messages of a batch SQS has deleted.
        fulfilled: (deleted: unknown) => settleDeleted(handoffs, taken, deleted ?? acknowledged),
        rejected: (error) => handoffs.find(taken)?.settle('retried', error),
      }),
    },
  ],
};

/** The consumer deletes the messages that this call returns. SQS delivers the others again, or moves them to another queue. */
function observeHandler(handoffs: Handoffs, self: Consumer, taken: Message | Message[]): CallObserver {
  return {
    fulfilled(acknowledged: unknown) {
      const ids = idsIn(acknowledged);
      const deletesSome = Array.isArray(taken) ? ids.size > 0 : ids.has(taken.MessageId);
      if (deletesSome) return;
      // The program then deletes its messages by itself.
      if (self.shouldDeleteMessages === false) handoffs.find(taken)?.leaveUnsettled();
      else settleDeleted(handoffs, taken, []);
    },
    rejected(error) {
      handoffs.find(taken)?.expire();
      handoffs.find(taken)?.settle('retried', error);
    },
  };
}

function settleDeleted(handoffs: Handoffs, taken: Message | Message[], deleted: unknown): void {
  const handling = handoffs.find(taken);
  if (handling === undefined) return;
  const ids = idsIn(deleted);
  const areDeleted = [taken].flat().map(({ MessageId }) => ids.has(MessageId));
  if (areDeleted.includes(false)) handling.detail = 'not deleted from the queue';
  areDeleted.forEach((isDeleted, item) => void handling.settleItem(item, isDeleted ? 'succeeded' : 'retried'));
}

/** `messages`: one or several, as the program has returned them. */
function idsIn(messages: unknown): ReadonlySet<unknown> {
  return new Set([messages].flat().map((message) => dataProperty(message, 'MessageId')));
}

/** A FIFO queue drops a duplicate, and responds with the id of the earlier message. So the hash of the body is a part of the id. */
function idOf({ MessageId, MD5OfMessageBody }: Accepted): Id {
  return [`${MessageId}`, `${MD5OfMessageBody}`];
}

function send(handoffs: Handoffs, input: unknown, entry: unknown): Sent | undefined {
  const seconds = dataProperty(entry, 'DelaySeconds');
  const delayMs = typeof seconds === 'number' ? seconds * 1000 : 0;
  const channel = nameOf(dataProperty(input, 'QueueUrl'));
  return handoffs.send({ channel, delayMs, awaitsId: true, isUnique: !channel.endsWith('.fifo') });
}

function itemsOf(url: unknown, messages: readonly Message[]): readonly Delivered[] {
  const channel = nameOf(url);
  return messages.map(({ MessageId, MD5OfBody, Attributes }) => ({
    channel,
    id: [`${MessageId}`, `${MD5OfBody}`],
    attempt: Number(Attributes?.ApproximateReceiveCount) || 0,
  }));
}

/** The rest of the URL has the number of the account. */
function nameOf(url: unknown): string {
  return typeof url === 'string' ? url.slice(url.lastIndexOf('/') + 1) : '';
}
