// The rule `repeated-job`: a retry that changes its idempotency key, attempts that overlap, and the job that a search has disturbed.

import { servedCodes } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { activitiesOf } from '../../activities/taskActivities.ts';
import { findChangedKeys } from '../../attempts/contradictions.ts';
import { ownLineOf } from '../../attempts/effectLines.ts';
import { idempotencyKeysOf } from '../../attempts/idempotencyKeys.ts';
import { type ChosenJob, chosenJobsOf, describeInjection } from '../../attempts/injections.ts';
import { attemptsAround, endOfHandler } from '../../attempts/repeats.ts';
import { nextAttemptOf, previousAttemptOf } from '../../attribution/handoffs.ts';
import { type Evidence, findingId } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { listRepeats } from '../request-failed/retries.ts';
import { handlerOf } from '../request-failed/unknownError.ts';

export const repeatedJob: Rule = {
  name: 'repeated-job',
  question: 'What happened when this job ran twice?',
  help: [
    'A queue delivers a job at least once, so its handler can run twice. The finding lists the writes, calls and added jobs that a later attempt has repeated.',
    'It is a warning if a retry sent the same request with another idempotency key, although the earlier call had succeeded or got no response. The server then takes it for a new request. Derive the key from the data of the job.',
    'It is information if a job or message was delivered again while its first attempt was still running. Give the handler more time than it needs, or let it extend its lock or deadline.',
    'It is an error if [the search for retries](docs/guides/jobs-and-flows.md#is-a-job-safe-to-run-twice) has disturbed the job, and the command has then failed.',
  ].join('\n\n'),
  severity: 'error',
  suggestion: null,
  isAboutResult: true,
  find(trace) {
    const isFirstOfSeveral = (span: SpanIndex): boolean =>
      servedCodes.has(trace.spans.kind[span]) && previousAttemptOf(trace, span) < 0 && nextAttemptOf(trace, span) >= 0;
    const jobs = activitiesOf(trace).flatMap((own) => own.filter(isFirstOfSeveral).map((span) => attemptsAround(trace, span)));
    const injected = chosenJobsOf(trace).flatMap((job) => describeInjected(trace, job));
    const changedKeys = idempotencyKeysOf(trace).size === 0 ? [] : jobs.flatMap((attempts) => describeChangedKeys(trace, attempts));
    const overlaps = jobs.flatMap((attempts) => describeOverlap(trace, attempts));
    return Array.from(Map.groupBy([...injected, ...changedKeys, ...overlaps], ({ id }) => id).values(), (alike) => ({
      ...alike[0],
      count: alike.length,
      related: listRepeats(trace, attemptsAround(trace, alike[0].evidence[0].index)),
    }));
  },
};

type Case = Omit<Found, 'count' | 'related'>;

function describeInjected(trace: Trace, { job, attempts, injections }: ChosenJob): readonly Case[] {
  if (injections.length !== 1) return [];
  const [injection] = injections;
  const location = injection.lost ? ownLineOf(trace, injection.lost.lines) : sourceLocation(trace, handlerOf(trace, attempts[0]));
  return [
    {
      id: findingId('injectedRetry', location, job),
      severity: trace.header.ended?.code === 0 ? 'information' : 'error',
      name: job,
      location,
      evidence: evidenceOf(attempts),
      message: translatableText('{0} The search for retries has injected that.', describeInjection(injection)),
    },
  ];
}

function describeChangedKeys(trace: Trace, attempts: readonly SpanIndex[]): readonly Case[] {
  const name = trace.strings[trace.spans.name[attempts[0]]];
  return findChangedKeys(trace, attempts).map(({ earlier, later }) => {
    const location = ownLineOf(trace, later.action.lines);
    const values = [String(later.attempt), name, later.action.name, String(earlier.attempt)] as const;
    return {
      id: findingId('changedKey', location, name),
      severity: 'warning',
      name,
      location,
      evidence: evidenceOf([attempts[later.attempt - 1], attempts[earlier.attempt - 1]]),
      message: !earlier.action.isUncertain
        ? translatableText(
            'Attempt {0} of {1} sent {2} with a new idempotency key, although that call had succeeded in attempt {3}.',
            ...values,
          )
        : translatableText(
            'Attempt {0} of {1} sent {2} with a new idempotency key, although that call had got no response in attempt {3}.',
            ...values,
          ),
      suggestion: translatableText('Derive the key from the data of the job, so that all attempts send the same one.'),
    };
  });
}

function describeOverlap(trace: Trace, attempts: readonly SpanIndex[]): readonly Case[] {
  const at = attempts.findIndex(
    (span, position) => position > 0 && trace.spans.startNs.at(span) < endOfHandler(trace, attempts[position - 1]),
  );
  if (at < 0) return [];
  const name = trace.strings[trace.spans.name[attempts[0]]];
  const location = sourceLocation(trace, handlerOf(trace, attempts[at]));
  const runningFor = { ns: trace.spans.startNs.at(attempts[at]) - trace.spans.startNs.at(attempts[at - 1]) };
  return [
    {
      id: findingId('overlappingAttempts', location, name),
      severity: 'information',
      name,
      location,
      evidence: evidenceOf([attempts[at], attempts[at - 1]]),
      message: translatableText('{0} was delivered again after {1}, while attempt {2} was still running.', name, runningFor, String(at)),
      suggestion: translatableText('Give the handler more time than it needs, or let it extend its lock or deadline.'),
    },
  ];
}

function evidenceOf(attempts: readonly SpanIndex[]): readonly Evidence[] {
  return attempts.map((index) => ({ kind: 'span', index }));
}
