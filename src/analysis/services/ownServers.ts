// Recognizes a server that runs on the thread of its client, as a mock in a test does.

import { hostOf, portOf } from '../../model/texts/socketKeys.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { threadOf } from '../attribution/commandFacts.ts';

const anyHost: ReadonlySet<string> = new Set(['0.0.0.0', '[::]']);
const tcpAddress = /^([\d.]+|\[.*\]):\d+$/;

/** Such a server can't answer while the thread is busy. A command has no path of a Unix socket, so any of them may be its peer. */
export function mayBeServedByOwnThread(trace: Trace, command: Command): boolean {
  const peer = trace.strings[command.peer];
  const isPeer = (own: string): boolean =>
    tcpAddress.test(own) ? own === peer || (anyHost.has(hostOf(own)) && portOf(own) === portOf(peer)) : peer === '';
  return trace.threads[threadOf(trace, command)].node?.addresses.some(isPeer) === true;
}
