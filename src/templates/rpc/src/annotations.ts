// Tells Trace Concurrency which call each message belongs to. Without a tracer, nobody listens on this channel, and nothing here runs.

import { randomUUID } from 'node:crypto';
import { channel } from 'node:diagnostics_channel';
import { parse } from 'node:path';
import type { ClientMessage, ServerMessage } from './protocol.ts';

const trace = channel('trace-concurrency');
let ownName: string | undefined;

/** Names this process in the diagram. Call it before `connect` or `serve`. */
export function nameNode(name: string): void {
  ownName = name;
  trace.publish({ node: name });
}

/** Unless it has a name, a process goes by its program, and by the port that it has chosen or else its id. */
export function nameByDefault(port = 0): void {
  if (ownName === undefined) nameNode(`${parse(process.argv[1] ?? 'node').name} ${port === 0 ? process.pid : `:${port}`}`);
}

export function mark(text: string): void {
  if (trace.hasSubscribers && ownName !== undefined) trace.publish({ mark: text, depth: 1 });
}

/** The first message of a traced end. One that is not traced ignores it, like every kind that it does not know. */
interface Introduction {
  readonly kind: 'introduction';
  readonly node: string;
  /** Of this end of this connection. */
  readonly end: string;
}

type Message = ClientMessage | ServerMessage | Introduction;

export interface Annotator {
  readonly send: (text: string, isRetry?: boolean) => void;
  readonly received: (text: string) => void;
}

/** Declares the messages of calls on one connection, but no heartbeats. TCP keeps their order, so both ends count them alike. */
export function annotate(write: (text: string) => void): Annotator | undefined {
  if (!trace.hasSubscribers || ownName === undefined) return undefined;
  const own: Introduction = { kind: 'introduction', node: ownName, end: randomUUID().slice(0, 8) };
  const methods = new Map<number, string>();
  const counts = { sent: 0, received: 0 };
  let peer: Introduction | undefined;
  write(JSON.stringify(own));

  /** Returns undefined if the message belongs to no call. */
  function nameOf(message: Message): string | undefined {
    if (!('id' in message)) return undefined;
    if (message.kind === 'call') methods.set(message.id, message.method);
    const method = methods.get(message.id) ?? 'call';
    if (message.kind === 'result' || message.kind === 'error') methods.delete(message.id);
    return message.kind === 'call' ? method : `${method}: ${message.kind === 'error' ? message.code : message.kind}`;
  }

  return {
    send(text, isRetry) {
      write(text);
      const message = JSON.parse(text) as Message;
      const name = peer && nameOf(message);
      if (name === undefined) return;
      const reply = ['result', 'error', 'item'].includes(message.kind);
      trace.publish({ send: `${own.end} ${++counts.sent}`, to: peer!.node, name: isRetry ? `${name} (retry)` : name, reply, depth: 1 });
    },
    received(text) {
      const message = Object(JSON.parse(text)) as Message;
      if (message.kind === 'introduction') peer = message;
      else if (peer !== undefined && nameOf(message) !== undefined)
        trace.publish({ receive: `${peer.end} ${++counts.received}`, depth: 1 });
    },
  };
}
