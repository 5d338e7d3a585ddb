// Finds what was lost because a process called `process.exit`: the rest of its output, and the answers that its clients waited for.

import { activityCode } from '../../../model/codes.ts';
import type { Observation } from '../../../model/facts/observations.ts';
import type { CutStream } from '../../../model/kinds/handleKinds.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { EventIndex, MessageIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { eventAt, threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { unmatchedReasons } from '../../../model/vocabulary.ts';
import { requestsOf } from '../../abandoned/requestEnds.ts';
import { nearestUserCode } from '../../blocks/nearestUserCode.ts';
import { exitCallOf } from '../../exitCalls.ts';
import { findingId } from '../../findings/finding.ts';
import { hasSucceeded, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { threadName } from '../../threadNames.ts';
import { thresholds } from './thresholds.ts';

const streamTexts: Readonly<Record<CutStream, TranslatableText>> = {
  ipc: translatableText('its messages to another process'),
  stdout: translatableText('its output to stdout'),
  stderr: translatableText('its output to stderr'),
  socket: translatableText('what it wrote to a socket or pipe'),
};

/** O(observations + messages). */
export function findEndedPeers(trace: Trace): readonly Found[] {
  const cut = observationsOf(trace, 'writeCutOff').filter(
    ({ source, task, timeNs }) => source !== 0 && !isProvokedByTest(trace, trace.tasks.thread[task], timeNs),
  );
  const found = [...cut.map((row) => describeCut(trace, row)), ...findLostAnswers(trace)];
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

function describeCut(trace: Trace, { source, task, stream, bytes }: Observation<'writeCutOff'>): Found {
  const [thread, location] = [trace.tasks.thread[task], sourceLocation(trace, source)];
  const [name, size] = [threadName(trace, thread), { count: bytes }];
  const lost = stream === 'stdout' || stream === 'stderr' ? '' : nameOfLost(trace, thread);
  return {
    id: findingId('endedPeer', location, ''),
    severity: 'warning',
    name: trace.strings[trace.sources.name[source]],
    location,
    count: 1,
    message:
      lost === ''
        ? translatableText(
            'In "{0}", this line called process.exit during a write, so {1} bytes of {2} were never sent.',
            name,
            size,
            streamTexts[stream],
          )
        : translatableText('In "{0}", this line called process.exit during a write, so {1} did not arrive in full.', name, lost),
    suggestion: translatableText('Exit in the callback of the write, or set process.exitCode and let the process end by itself.'),
    evidence: [{ kind: 'event', index: eventAt(trace.threads[thread], trace.threads[thread].eventCount) }],
    related: [],
  };
}

/** Of the first message that a traced peer has not received; empty if it has none. */
function nameOfLost(trace: Trace, thread: ThreadIndex): string {
  const { count, send, receive, name, reason, bytes } = trace.messages;
  for (let message = 0; message < count; message++) {
    // A refused connection has no bytes, and was not cut off.
    const isLost = receive[message] < 0 && bytes[message] >= 0 && unmatchedReasons[reason[message]] !== 'peerNotTraced';
    if (isLost && threadOfEvent(trace, send[message]) === thread) return trace.strings[name[message]];
  }
  return '';
}

/** The server is the thread that has received the client's last message to that port. */
function findLostAnswers(trace: Trace): readonly Found[] {
  const { messages, threads, tasks } = trace;
  const failures = observationsOf(trace, 'connectionFailed').filter(
    ({ task, timeNs }) => !isProvokedByTest(trace, tasks.thread[task], timeNs),
  );
  const exits = failures.length === 0 ? [] : threads.map((_, thread) => exitCallOf(trace, thread));
  if (!exits.some((event) => event >= 0)) return [];
  const requests = new Map<string, MessageIndex>();
  for (let message = 0; message < messages.count; message++) {
    const [send, receive] = [messages.send[message], messages.receive[message]];
    if (send < 0 || receive < 0 || exits[threadOfEvent(trace, receive)] < 0) continue;
    // The peer of a matched message is its receiver.
    requests.set(`${threadOfEvent(trace, send)} ${/\d+$/.exec(trace.strings[messages.peer[message]])?.[0]}`, message);
  }
  return failures.flatMap((failed) => {
    const request = requests.get(`${tasks.thread[failed.task]} ${failed.serverPort}`);
    const exit = request === undefined ? -1 : exits[threadOfEvent(trace, messages.receive[request])];
    const delayNs = exit < 0 ? -1 : failed.timeNs - trace.events.timeNs.at(exit);
    return delayNs >= 0 && delayNs < thresholds.maxNoticeNs.value ? [describeLostAnswer(trace, exit, request!, failed)] : [];
  });
}

function describeLostAnswer(trace: Trace, exit: EventIndex, request: MessageIndex, { errorCode }: Observation<'connectionFailed'>): Found {
  const { events, messages, strings, spans } = trace;
  const [server, location, send] = [threadOfEvent(trace, exit), sourceLocation(trace, events.source[exit]), messages.send[request]];
  const open = requestsOf(trace)[server].find(
    (span) => spans.outcome[span] === activityCode.unfinished && spans.endNs.at(span) >= events.timeNs.at(exit),
  );
  const route = open === undefined ? '' : strings[spans.name[open]];
  const client = nearestUserCode(trace, events.task[send], events.timeNs.at(send)).location;
  const name = threadName(trace, server);
  return {
    id: findingId('endedPeer', location, ''),
    severity: hasSucceeded(trace, server) && hasSucceeded(trace, threadOfEvent(trace, send)) ? 'information' : 'warning',
    name: strings[trace.sources.name[events.source[exit]]],
    location,
    count: 1,
    message:
      route === ''
        ? translatableText('{0} called process.exit while a connection was in use, so the client got {1}.', name, errorCode)
        : translatableText('{0} called process.exit before it had responded to {1}, so the client got {2}.', name, route, errorCode),
    suggestion: translatableText('Call server.close() first, and exit when the open requests have finished.'),
    evidence: [{ kind: 'event', index: exit }],
    related: client === null ? [] : [{ location: client, message: translatableText('The client waited here') }],
  };
}
