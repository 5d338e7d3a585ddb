// Describes the obstacles that did harm, such as an unread response or a callback that was not called.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type Evidence, findingId, type Severity } from '../findings/finding.ts';
import type { Found } from '../findings/rule.ts';
import { isStillRunning } from '../traceEnd.ts';
import { describeWaiters, evidenceOf, tasksAmong } from '../waitGraph/describeWaits.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitNode } from '../waitGraph/waitNode.ts';
import { findUnsettled } from './findUnsettled.ts';
import { lastingObstacles, type Obstacle } from './lastingObstacles.ts';
import {
  type Victims,
  victimsOfAgent,
  victimsOfEnd,
  victimsOfHandler,
  victimsOfInput,
  victimsOfOutput,
  victimsOfStream,
  victimsOfTransform,
  victimsOfUndici,
  victimsOfWrite,
} from './obstacleVictims.ts';

interface Traits {
  readonly rule: 'resource-exhausted' | 'never-settled';
  /** If the wait might still have ended. */
  readonly severity: Severity;
  readonly victims: (trace: Trace, obstacle: Obstacle) => Victims;
  readonly message: (name: string, ns: Nanoseconds) => TranslatableText;
  readonly suggestion: TranslatableText;
}

const unreadResponse: Traits = {
  rule: 'resource-exhausted',
  severity: 'warning',
  victims: victimsOfAgent,
  message: () => translatableText('Responses to this request were never read, so they hold connections that later requests wait for.'),
  suggestion: translatableText('Read or discard the body of every response, also after an error status.'),
};

const traits: Readonly<Record<Obstacle['kind'], Traits>> = {
  unreadResponse,
  pausedResponse: { ...unreadResponse, victims: victimsOfUndici },
  unreadOutput: {
    rule: 'resource-exhausted',
    severity: 'warning',
    victims: victimsOfOutput,
    message: () => translatableText('Nothing reads the output of this child process, so it blocks when the pipe is full.'),
    suggestion: translatableText('Read stdout and stderr of the child, or let it ignore or inherit them.'),
  },
  unreadTransform: {
    rule: 'never-settled',
    severity: 'warning',
    victims: victimsOfTransform,
    message: () => translatableText('Nothing reads a stream that this line creates or pipes into, so it stopped when its buffer was full.'),
    suggestion: translatableText(
      'Read the stream while it is written: pipe it to a destination, or call resume(). After clone(), read both copies at the same time.',
    ),
  },
  unreadPart: {
    rule: 'never-settled',
    severity: 'warning',
    victims: victimsOfTransform,
    message: () => translatableText('Nothing reads the stream that this listener gets, so the stream that emitted it stalled.'),
    suggestion: translatableText('Read each stream that the listener gets, or call resume() to skip it.'),
  },
  unreadStream: {
    rule: 'never-settled',
    severity: 'information',
    victims: victimsOfEnd,
    message: () => translatableText('This line waits for the end of a stream that nothing reads, so the end never comes.'),
    suggestion: translatableText('Read the stream: listen for "data", pipe it to a destination, or call resume().'),
  },
  stuckWrite: {
    rule: 'never-settled',
    severity: 'information',
    victims: victimsOfWrite,
    message: () =>
      translatableText('The write or transform function of this stream did not call its callback for a chunk, so the stream stopped.'),
    suggestion: translatableText('Call the callback on every path, also for skipped chunks and after errors.'),
  },
  unfinishedWrite: {
    rule: 'never-settled',
    severity: 'information',
    victims: victimsOfStream,
    message: (name) => translatableText('{0} did not call its callback for a chunk, so the stream stopped.', name),
    suggestion: translatableText('Call the callback on every path, also for skipped chunks and after errors.'),
  },
  openInput: {
    rule: 'never-settled',
    severity: 'information',
    victims: victimsOfInput,
    message: () => translatableText('The program waits for the end of this child process, but has not closed its stdin.'),
    suggestion: translatableText('If the child reads all of its input, call stdin.end() after the last write.'),
  },
  unansweredRequest: {
    rule: 'never-settled',
    severity: 'information',
    victims: victimsOfHandler,
    message: (_name, ns) => translatableText('A request got no response for {0}, and this is the last handler that received it.', { ns }),
    suggestion: translatableText('End the response or call next() on every path, also after an error.'),
  },
  leftRequest: {
    rule: 'never-settled',
    severity: 'information',
    victims: victimsOfHandler,
    message: (_name, ns) =>
      translatableText('The client left after {0} without a response, and this is the last handler that received its request.', { ns }),
    suggestion: translatableText(
      'It is unknown whether a response would have followed. If the work goes on, stop it on the event "close" of the response.',
    ),
  },
};

/** `exited-early` takes those that kept a top-level `await` from ending. */
export function describeObstacles(trace: Trace, rule: Traits['rule'] | 'exited-early'): readonly Found[] {
  const obstacles = lastingObstacles(trace);
  if (obstacles.length === 0) return [];
  const endings = new Map(findUnsettled(trace).flatMap(({ waiting, ending }) => waiting.map((node) => [node, ending] as const)));
  return obstacles.flatMap((obstacle) => {
    const own = traits[obstacle.kind];
    if (own.severity === 'information' && isStillRunning(trace, obstacle.thread)) return [];
    const victims = own.victims(trace, obstacle);
    if (victims === null) return [];
    const ending =
      endings.get(victims[0]) ?? (own.victims !== victimsOfHandler && trace.threads[obstacle.thread].isFinished ? 'finished' : 'stopped');
    if (rule !== (ending === 'exitedEarly' ? 'exited-early' : own.rule)) return [];
    const severity = ending === 'exitedEarly' ? 'error' : ending === 'stopped' || ending === 'running' ? own.severity : 'warning';
    // The reader of a stream may still have come.
    const isGuess = own.victims === victimsOfTransform && victims.length === 0 && ending === 'stopped';
    return [{ ...describe(trace, obstacle, victims), severity: isGuess ? 'information' : severity }];
  });
}

function describe(
  trace: Trace,
  { kind, thread, source, fromNs, toNs, count }: Obstacle,
  victims: readonly WaitNode[],
): Omit<Found, 'severity'> {
  const { message, suggestion } = traits[kind];
  const graph = waitGraphOf(trace);
  const name = nameOfSource(trace, source);
  const location = sourceLocation(trace, source);
  const end: Evidence = { kind: 'event', index: eventAt(trace.threads[thread], trace.threads[thread].eventCount) };
  return {
    id: findingId(kind, location, name),
    name,
    location,
    count,
    message: message(name, toNs - fromNs),
    suggestion,
    evidence: victims.length > 0 ? evidenceOf(graph, victims) : [end],
    // A blocked child is also what keeps the process open.
    explains: [...tasksAmong(graph, victims), ...(kind === 'unreadOutput' || kind === 'openInput' ? [end] : [])],
    related: describeWaiters(graph, victims),
  };
}

/** For each call that waits because of an obstacle, also one that may still pass: what that obstacle is. */
export function obstaclesByVictim(trace: Trace): ReadonlyMap<WaitNode, Pick<Found, 'message' | 'location'>> {
  return new Map(
    lastingObstacles(trace).flatMap((obstacle) => {
      const victims = traits[obstacle.kind].victims(trace, obstacle) ?? [];
      const found = describe(trace, obstacle, victims);
      return victims.map((node) => [node, found] as const);
    }),
  );
}
