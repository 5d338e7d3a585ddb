// Records a number that both ends of a TLS connection know, by which replay pairs them through a relay that hides their addresses.

import { attempt } from '../../../model/attempt.ts';
import type { Recorder } from '../../recording/recorder.ts';

interface TlsHandle {
  exportKeyingMaterial?(bytes: number, label: string, context: undefined): Buffer;
  getFinished?(): Buffer | undefined;
  getPeerFinished?(): Buffer | undefined;
}

/** RFC 5705: each label gives independent bytes, from which the keys of the connection can't be computed. */
const label = 'EXPERIMENTAL trace-concurrency connection';
const bytes = 6;
/** By handle. Each stream of HTTP/2 records that of its connection. */
const sessions = new WeakMap<object, number>();

/** Returns false if the handshake has not finished yet. Takes about 10 µs, and does nothing unless the handle is of TLS. */
export function recordTlsSession(recorder: Recorder, endpoint: number, handle: object): boolean {
  const tls = handle as TlsHandle;
  if (typeof tls.exportKeyingMaterial !== 'function') return true;
  if (tls.getFinished?.() == null || tls.getPeerFinished?.() == null) return false;
  const session = sessions.get(handle) ?? attempt(() => tls.exportKeyingMaterial!(bytes, label, undefined).readUIntLE(0, bytes));
  if (session === undefined) return true;
  sessions.set(handle, session);
  recorder.observe('tlsSession', 0, { endpoint, session }, true);
  return true;
}
