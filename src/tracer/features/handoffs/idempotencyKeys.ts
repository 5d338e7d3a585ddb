// Records keyed hashes of the idempotency key of an outgoing call and of its request, which show whether a retry has kept that key.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { linksOf } from '../messages/links.ts';
import { namesOf } from '../messages/names/naming.ts';
import { textOf } from '../services/decoder.ts';
import { visitWrittenBytes } from '../services/writtenBytes.ts';

/** The bytes that a call with a key has written, with its header. */
interface Written {
  text: string;
}

const headerLine = /\r\n((?:x-)?idempotency-key): *([^\r]+)/i;
/** Clients such as those of Stripe and OpenAI make up a key for each call, which is meant only for their own retries. */
const keyOfClient = /-retry-[\da-f-]{36}$/;
const optionNames = ['idempotencyKey', 'idempotency_key'];
/** A longer request is compared with no other one. */
const maxRequestLength = 65_536;

export const idempotencyKeys: Feature = { name: 'idempotency keys', level: 'watch', start: recordKeys };

function recordKeys(tracer: Tracer): Listening {
  /** By the request of a client. Null if it has no key. */
  const requests = new SafeWeakMap<object, Written | null>();
  /** By socket: the last request of undici that has a key. */
  const ofUndici = new SafeWeakMap<object, object>();
  let hasUndiciKeys = false;
  const add = (request: object, header: unknown): void =>
    void requests.set(request, typeof header === 'string' && headerLine.test(header) ? { text: '' } : null);
  const findRequest = (socket: { readonly _httpMessage?: { readonly agent?: unknown } }): object | undefined => {
    const message = socket._httpMessage;
    if (!message) return hasUndiciKeys ? ofUndici.get(socket) : undefined;
    // A response has no agent.
    if (message.agent !== undefined && !requests.has(message)) add(message, dataProperty(message, '_header'));
    return message.agent === undefined ? undefined : message;
  };
  return {
    callSent({ client, request, socket }, header) {
      if (client !== 'undici' || !socket || !tracer.recorder.hasFullDetail) return;
      add(request, header);
      hasUndiciKeys ||= requests.get(request) !== null;
      if (hasUndiciKeys) ofUndici.set(socket, request);
    },
    socketWriting(socket, isList, data, encoding) {
      const request = tracer.recorder.hasFullDetail ? findRequest(socket) : undefined;
      const own = request && requests.get(request);
      if (!own || own.text.length > maxRequestLength || dataProperty(socket, 'connecting') === true) return;
      visitWrittenBytes(isList, data, encoding, {
        written(bytes, length) {
          own.text += textOf(bytes, 0, Math.min(length, maxRequestLength + 1));
        },
      });
    },
    recordedCallEnded({ request }, callNs) {
      const own = requests.get(request);
      if (own) record(tracer, own.text, callNs);
      requests.delete(request);
    },
  };
}

function record(tracer: Tracer, text: string, callNs: number): void {
  const found = headerLine.exec(text);
  if (found === null || keyOfClient.test(found[2]!)) return;
  const isOfUser = [found[1]!, ...optionNames].some((name) => namesOf(tracer)?.spelling.userSpells(name));
  const links = linksOf(tracer);
  const key = isOfUser ? links.keyOf('idempotency key', found[2]!) : 0;
  if (key === 0) return;

  const body = text.slice(text.indexOf('\r\n\r\n') + 4);
  const isComparable = body !== '' && text.length <= maxRequestLength;
  const request = isComparable ? links.keyOf('request', text.slice(0, text.indexOf('\r\n')), body) : 0;
  tracer.recorder.observe('idempotencyKey', 0, { callNs, key, request });
}
