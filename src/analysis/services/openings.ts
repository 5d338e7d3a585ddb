// Finds the time in which the connection of a command was opened: the handshakes of TCP and TLS, and the login.

import type { Command } from '../../model/trace/commands.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { connectionsOf, endedAt, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export const connectionKey = (trace: Trace, command: Command): string => `${threadOf(trace, command)} ${command.connection}`;

const openingsOf = oncePerTrace((trace) => {
  const opened = observationsOf(trace, 'serviceOpened').filter(({ connectNs }) => connectNs > 0);
  const starts = new Map(opened.map(({ task, connection, connectNs }) => [`${trace.tasks.thread[task]} ${connection}`, connectNs]));
  return new Map(
    connectionsOf(trace).map((commands): [string, TimeRange] => {
      const key = connectionKey(trace, commands[0]);
      const firstNs = sentAt(trace, commands[0]);
      const work = commands.findIndex(({ role }) => role !== 'connect');
      const login = commands[(work < 0 ? commands.length : work) - 1];
      return [key, { fromNs: starts.get(key) ?? firstNs, toNs: login === undefined ? firstNs : endedAt(trace, login) }];
    }),
  );
});

/** Older traces, and level `watch`, know only the login. */
export function openingOf(trace: Trace, command: Command): TimeRange {
  return openingsOf(trace).get(connectionKey(trace, command))!;
}
