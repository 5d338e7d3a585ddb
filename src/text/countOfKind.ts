// Counts activities in the noun of their kind.

import type { ServedKind } from '../model/codes.ts';
import { translateCount } from './translate.ts';

export type CountedKind = ServedKind | 'test' | 'otelSpan' | 'outgoing' | 'command';

const counters: Readonly<Record<CountedKind, (count: number) => string>> = {
  request: (count) => translateCount(count, 'request', 'requests'),
  job: (count) => translateCount(count, 'job', 'jobs'),
  message: (count) => translateCount(count, 'message', 'messages'),
  rpc: (count) => translateCount(count, 'remote call', 'remote calls'),
  event: (count) => translateCount(count, 'socket event', 'socket events'),
  poolTask: (count) => translateCount(count, 'pool task', 'pool tasks'),
  test: (count) => translateCount(count, 'test', 'tests'),
  otelSpan: (count) => translateCount(count, 'OpenTelemetry span', 'OpenTelemetry spans'),
  outgoing: (count) => translateCount(count, 'outgoing call', 'outgoing calls'),
  command: (count) => translateCount(count, 'command', 'commands'),
};

/** `1 request`, `12 jobs`. */
export function countOfKind(kind: CountedKind, count: number): string {
  return counters[kind](count);
}

/** `12 requests, 13 jobs`. */
export function countOfKinds(counts: readonly { readonly kind: CountedKind; readonly count: number }[]): string {
  return counts.map(({ kind, count }) => countOfKind(kind, count)).join(', ');
}
