// Refuses TCP connections and UDP datagrams to addresses that are out of reach.

import { bindingWithoutWarning } from '../../tracer/base/bindingWithoutWarning.ts';
import { intercept, interceptOnce } from '../../tracer/base/patch.ts';
import { ownerOf } from '../../tracer/base/properties.ts';
import type { Reach } from './reach.ts';
import { complete, explain, explainToCaller, type NativeRequest, type ReportRefusal, reasonFor, statusOf } from './refusals.ts';

interface Handle {
  getpeername(result: object): number;
}

interface Target {
  readonly address: string;
  readonly port: number;
}

/** One call of `connect` or `send`. */
interface Attempt extends Target {
  readonly handle: Handle;
  isWithinReach(): boolean;
  /** Calls the native function. It returns 0 if it will complete the request itself. */
  start(): number;
  /** Completes the request with a result of the native function. */
  finish(status: number): void;
  explainRefusal(): void;
}

/** The program can close a handle while the allowed names are resolved. */
const closed = new WeakSet<Handle>();

export function guardSockets(reach: Reach, report: ReportRefusal): void {
  for (const suffix of ['', '6']) {
    intercept<Handle, [NativeRequest, string, number]>(prototypeOf('tcp_wrap', 'TCP'), `connect${suffix}`, (connect, handle, args) => {
      const [request, address, port] = args;
      return admit(reach, report, {
        handle,
        address,
        port,
        isWithinReach: () => reach.hasAddress(address) && !reach.isLocalProxy(address, port),
        start: () => connect.apply(handle, args) as number,
        finish: (status) => complete(request, status, handle, request, false, false),
        explainRefusal: () => explainToSocket(handle, address, reasonFor(address, reach.isLocalProxy(address, port))),
      });
    });

    // `connect` of UDP sends nothing.
    intercept<Handle>(prototypeOf('udp_wrap', 'UDP'), `send${suffix}`, (send, handle, args) => {
      const request = args[0] as NativeRequest;
      const target = targetOfDatagram(handle, args);
      if (target === undefined) return send.apply(handle, args);
      return admit(reach, report, {
        handle,
        ...target,
        isWithinReach: () => reach.hasAddress(target.address),
        start: () => send.apply(handle, args) as number,
        // A positive result is the number of bytes that were sent at once, plus one.
        finish: (status) => (status > 0 ? complete(request, 0, status - 1) : complete(request, status, 0)),
        explainRefusal: () => explainToCaller(request, reasonFor(target.address)),
      });
    });
  }
}

/** @returns the result of the native function, or 0 if the request is completed later */
function admit(reach: Reach, report: ReportRefusal, attempt: Attempt): number {
  if (attempt.isWithinReach()) return attempt.start();

  reach.afterResolvingNames(() => {
    if (!attempt.isWithinReach()) {
      report(attempt.address, attempt.port);
      attempt.explainRefusal();
      return attempt.finish(statusOf('ECONNREFUSED'));
    }
    const status = closed.has(attempt.handle) ? statusOf('ECANCELED') : attempt.start();
    if (status !== 0) attempt.finish(status);
  });
  watchClose(attempt.handle);
  return 0;
}

function watchClose(handle: Handle): void {
  if (!Object.hasOwn(handle, 'close')) interceptOnce(handle, 'close', () => closed.add(handle));
}

/** Undefined if the socket has no peer, so that `send` fails by itself. */
function targetOfDatagram(handle: Handle, [, , , port, address]: readonly unknown[]): Target | undefined {
  if (typeof address === 'string') return { address, port: Number(port) };
  const peer = { address: '', port: 0 };
  return handle.getpeername(peer) === 0 ? { address: peer.address, port: peer.port } : undefined;
}

/** If a name has several addresses, the socket tries each, and fails with an error that lists the attempts. */
function explainToSocket(handle: Handle, address: string, reason: string): void {
  const socket = ownerOf(handle) as { readonly destroy?: unknown } | undefined;
  if (typeof socket?.destroy !== 'function') return;
  interceptOnce(socket, 'destroy', ([error]) => {
    const attempts: readonly unknown[] = Object(error).errors ?? [error];
    if (attempts.some((attempt) => Object(attempt).address === address)) explain(error, reason);
  });
}

function prototypeOf(binding: string, type: string): object {
  return Reflect.get(bindingWithoutWarning(binding), type).prototype;
}
