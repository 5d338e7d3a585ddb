// The rule `continues-after-timeout`: work that went on after its caller had given up, or that a shutdown has cut short.

import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { abandonedWorkOf } from '../../abandoned/abandonedWork.ts';
import { cutWorkOf } from '../../abandoned/cutShort.ts';
import { thresholds } from '../../abandoned/thresholds.ts';
import { compareSeverity } from '../../findings/finding.ts';
import { isProvokedByHook, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { describeAbandoned, suggestions } from './describeAbandoned.ts';
import { describeCut } from './describeCut.ts';
import { findLateReplies } from './lateReplies.ts';

export const continuesAfterTimeout: Rule = {
  name: 'continues-after-timeout',
  question: 'What happened to the work after a timeout, an abort, a disconnect or a shutdown?',
  help: [
    'A caller gives up when its timeout fires, its signal is aborted, its client disconnects, its job expires, or the program shuts down. None of these stops the calls that work for it. The rule follows those calls from that moment.',
    'It warns if they go on and have an effect: they write to a database or a file, send a request, or run concurrently with their own retry. It also warns if a shutdown cuts them short, at the line that closed what they used. If they go on without an effect, or the caller still has to wait for them, it informs you of the wait that was not cancelled, also inside a package.',
    'Work that ends promptly, cleans up, was started in the background, or is awaited by another call is no finding. Neither is what happens during a passing test.',
    'Pass an `AbortSignal` to each wait, and check it before each write. Give work that must finish an idempotency key. At a shutdown, wait for the work in progress before you close anything. See [the guide to errors](docs/guides/errors.md#work-that-continues-after-a-timeout).',
    'If a package calls a worker synchronously and its `Atomics.wait` times out, the rule informs you of a late reply that was read only after the next request.',
  ].join('\n\n'),
  severity: 'warning',
  thresholds,
  needs: 'level full',
  suggestion: suggestions.timeout,
  find(trace) {
    const abandoned = abandonedWorkOf(trace).filter(({ giveUp }) => !isProvoked(trace, giveUp.thread, giveUp.atNs));
    const cut = cutWorkOf(trace).filter(({ shutdown }) => !isProvoked(trace, shutdown.thread, shutdown.atNs));
    const found = [...cut.map((each) => describeCut(trace, each)), ...abandoned.map((each) => describeAbandoned(trace, each))];
    const ranked = found.filter(({ location }) => location !== null).sort((a, b) => compareSeverity(a.severity, b.severity));
    return [...Array.from(Map.groupBy(ranked, ({ id }) => id).values(), merge), ...findLateReplies(trace)];
  },
};

function isProvoked(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): boolean {
  return isProvokedByTest(trace, thread, atNs) || isProvokedByHook(trace, thread, atNs);
}

function merge(alike: readonly Found[]): Found {
  return { ...alike[0], count: alike.length, explains: alike.flatMap(({ explains = [] }) => [...explains]) };
}
