// Reads the messages and the connections of NATS' client.

import { dataProperty } from '../../../base/properties.ts';
import { bytesOf, traceparentOf } from '../payloads.ts';

export interface Protocol {
  readonly info?: { readonly cluster?: string; readonly server_id?: string };
  readonly options?: { readonly inboxPrefix?: string };
}

/** Its getters would cache their results in fields that the program can print. */
export interface Message {
  readonly _msg: { readonly subject: Uint8Array; readonly reply?: Uint8Array; readonly hdr: number };
  readonly _rdata?: Uint8Array;
  readonly publisher?: Protocol;
}

/** Subjects of the server's own services, and the inboxes of responses. */
const internal = /^(?:\$JS|\$SYS|\$SRV|_INBOX)\./;

export function serverOf(protocol: Protocol | undefined): string | undefined {
  return protocol?.info?.cluster || protocol?.info?.server_id;
}

export function isInternal(subject: string, protocol: Protocol | undefined): boolean {
  const prefix = protocol?.options?.inboxPrefix;
  return internal.test(subject) || (prefix !== undefined && subject.startsWith(`${prefix}.`));
}

export function isMessage(value: unknown): boolean {
  return dataProperty(value, '_msg') !== undefined;
}

export function firstHeader(headers: unknown): unknown {
  const byName = dataProperty(headers, 'headers');
  return byName instanceof globalThis.Map ? dataProperty(byName.get('traceparent'), '0') : undefined;
}

export function parentOf(message: Message): string | undefined {
  return traceparentOf(/\r\ntraceparent: *([^\r]*)/.exec(headersOf(message))?.[1]);
}

export function headersOf({ _msg, _rdata }: Message): string {
  return _msg.hdr > 0 ? textOf(_rdata?.subarray(0, _msg.hdr)) : '';
}

export function dataOf({ _msg, _rdata }: Message): Uint8Array {
  return bytesOf(_rdata?.subarray(Math.max(0, _msg.hdr)));
}

export function textOf(bytes: Uint8Array | undefined): string {
  return bytes === undefined ? '' : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
}
