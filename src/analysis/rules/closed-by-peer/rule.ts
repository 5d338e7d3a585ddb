// The rule `closed-by-peer`: clients that failed because a traced server closed their connection, and what an exit has cut off.

import type { Observation } from '../../../model/facts/observations.ts';
import { fatalFaults } from '../../../model/kinds/faultKinds.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { type SourceLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { taskKinds } from '../../../model/vocabulary.ts';
import { findingId } from '../../findings/finding.ts';
import { hasSucceeded, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { handlesOpenDuring } from '../../handles/openHandles.ts';
import { observationsOf } from '../../observations.ts';
import { faultsOf } from '../../simulation.ts';
import { findEndedPeers } from './endedPeers.ts';
import { thresholds } from './thresholds.ts';

const suggestion = translatableText('Let requests finish before the server closes their connection, or retry them on a new one.');

export const closedByPeer: Rule = {
  name: 'closed-by-peer',
  question: 'Who closed the socket?',
  help: [
    'A client got `ECONNRESET`, `EPIPE`, "socket hang up" or "other side closed", because the server closed a TCP connection that was in use. The finding shows the line that closed it. If that was a timeout or a library, it shows where the server was started.',
    'Let requests finish before a shutdown, and give the server longer timeouts than its clients.',
    '`process.exit` waits neither for open requests nor for writes. The rule reports its line if a client lost its response, or if a message to another process, a socket or a piped `stdout` had not been sent in full. Set `process.exitCode` instead, or exit in the callback of the write.',
    'Both ends of a connection must be traced. The rule is silent if the server is killed or crashes, if a client goes away, and during passing tests. If the run succeeds, the error of a client is information.',
  ].join('\n\n'),
  severity: 'warning',
  thresholds,
  needs: 'level full',
  suggestion,
  find(trace) {
    // What a simulation has cut is no mistake of the server.
    if (faultsOf(trace).some(({ fault }) => fault === 'reset' || fatalFaults.includes(fault))) return [];
    const byCloser = Map.groupBy(findCuts(trace), (cut) =>
      findingId('closedByPeer', sourceLocation(trace, cut.closed.source || cut.failed.source), ''),
    );
    return Array.from(byCloser)
      .slice(0, maxFindings)
      .map(([id, alike]) => describeCuts(trace, id, alike))
      .filter(({ location }) => location !== null)
      .concat(findEndedPeers(trace));
  },
};

interface Cut {
  readonly closed: Observation<'connectionClosed'>;
  readonly failed: Observation<'connectionFailed'>;
}

const maxFindings = 20;

/** Each end can have several observations, such as a shutdown and a close. The first one counts. O(n log n) for n observations. */
function findCuts(trace: Trace): readonly Cut[] {
  const failures = observationsOf(trace, 'connectionFailed');
  const ports = new Set(failures.map((row) => portsOf(row)));
  const rows = [...observationsOf(trace, 'connectionClosed').filter((row) => ports.has(portsOf(row))), ...failures];
  const closes = new Map<string, Cut['closed']>();
  const cuts: Cut[] = [];
  for (const row of rows.sort((a, b) => a.timeNs - b.timeNs)) {
    const closed = closes.get(portsOf(row));
    const isRecent = closed !== undefined && row.timeNs - closed.timeNs < thresholds.maxPortAgeNs.value;
    if (row.kind === 'connectionClosed') closes.set(portsOf(row), isRecent ? closed : row);
    else if (closes.delete(portsOf(row)) && isRecent && !isProvokedByTest(trace, trace.tasks.thread[row.task], row.timeNs))
      cuts.push({ closed, failed: row });
  }
  // When many connections are closed at once, only the first ones have a stack.
  const located = cuts.filter(({ closed }) => closed.source !== 0);
  return located.length > 0 ? located : cuts;
}

function portsOf({ serverPort, clientPort }: Cut['closed' | 'failed']): string {
  return `${serverPort} ${clientPort}`;
}

function describeCuts(trace: Trace, id: string, alike: readonly Cut[]): Found {
  const [{ closed, failed }] = alike;
  const code = failed.errorCode;
  const client = sourceLocation(trace, failed.source);
  const isTimeout = closed.source === 0 && taskKinds[trace.tasks.kind[closed.task]] === 'timer';
  const server = sourceLocation(trace, closed.source) ?? onlyServer(trace, closed);
  return {
    id,
    severity: alike.every((cut) => [cut.closed, cut.failed].every(({ task }) => hasSucceeded(trace, trace.tasks.thread[task])))
      ? 'information'
      : 'warning',
    name: trace.strings[trace.sources.name[closed.source]],
    location: server ?? client,
    count: alike.length,
    evidence: alike.map((cut) => ({ kind: 'task', index: cut.closed.task })),
    message: isTimeout
      ? translatableText('A timeout of the server closed a connection that was in use, so the client got {0}.', code)
      : translatableText('The server closed a connection that was in use, so the client got {0}.', code),
    suggestion,
    related: server === null || client === null ? [] : [{ location: client, message: translatableText('The client connected here') }],
  };
}

function onlyServer(trace: Trace, row: Observation): SourceLocation | null {
  const handles = handlesOpenDuring(trace, trace.tasks.thread[row.task], row.timeNs, row.timeNs);
  const servers = handles.filter(({ kind }) => kind === 'server');
  return servers.length === 1 ? servers[0].location : null;
}
