// Lists every route of a run of `explore --duplicate` with its verdict. The operations of a request take the place of its route.

import { spanCode } from '../../model/codes.ts';
import { type RouteVerdict, type UncheckedReason, uncheckedReasons } from '../../model/schedule/duplicationReport.ts';
import { safeMethods } from '../../model/schedule/trials.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { requestedOperationsOf, routeOfRequest } from '../activities/operations.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { activityWithin, startsByOperation } from '../attribution/operationWork.ts';
import { unitsOf } from '../databases/races/units.ts';
import { hasChanged, rowAccessesOf } from '../databases/rowAccesses.ts';
import type { Finding } from '../findings/finding.ts';
import { observationsOf } from '../observations.ts';
import { isCalled, startingRequestOf } from './copyAccesses.ts';
import { judgementsOf } from './judgeTrial.ts';
import { copiesOf, requestOf, routeOf, trialAt, trialsByRequest } from './trials.ts';

type Result = 'race' | 'same' | UncheckedReason;

const reasons = Object.keys(uncheckedReasons) as UncheckedReason[];
/** A route has the first of these results that one of its requests has. */
const precedence: readonly Result[] = [
  'race',
  ...reasons.filter((reason) => uncheckedReasons[reason].outweighsSame),
  'same',
  ...reasons.filter((reason) => !uncheckedReasons[reason].outweighsSame),
];

/** In the order of their first requests. `races`: the findings that the report has, also those of variables. */
export function judgeRoutes(trace: Trace, races: readonly Finding[]): readonly RouteVerdict[] {
  const { spans, strings } = trace;
  const steps = observationsOf(trace, 'trialStep');
  const stepsByRequest = new Map(steps.map((each) => [requestOf(trace, each), each.step]));
  const racing = new Set(races.flatMap((race) => routesOf(trace, race)));
  const writing = new Set(unitsOf(trace).accesses.flatMap((access) => (hasChanged(access) ? access.request : [])));

  const changingCommands = new Set(rowAccessesOf(trace).flatMap((access) => (hasChanged(access) ? access.command.span : [])));
  const queryTrials = new Set(steps.filter(({ step }) => step === 'query').map(({ trial }) => trial));
  const sentOnce = new Set(steps.filter(({ trial }) => queryTrials.has(trial)).map((each) => requestOf(trace, each)));

  const resultOf = (request: SpanIndex): Result => {
    const step = stepsByRequest.get(request);
    if (step === 'tls' || step === 'upload' || step === 'busy') return step;
    const trial = trialsByRequest(trace).get(request);
    if (sentOnce.has(request)) return writing.has(request) ? 'writingQuery' : 'query';
    const isSafe = safeMethods.includes(routeOfRequest(trace, request).split(' ')[0]);
    if (isSafe) return writing.has(request) ? 'writingGet' : 'onlyReads';
    if (trial === undefined) return 'cut';
    const judgement = judgementsOf(trace).get(trial)!;
    // A mock of another service has no part in the verdict on its caller.
    const isOnlyCalled =
      step === 'nested' && !copiesOf(trial).some(({ accesses }) => accesses.some((each) => isCalled(each) && each.request === request));
    if (isOnlyCalled) return 'onlyCalled';
    if (namesOf(trace, trial.first.requests[0]).some((name) => racing.has(name))) return 'race';
    if (judgement.verdict === 'race') return 'withoutFinding';
    return judgement.verdict === 'not checked' ? judgement.reason : judgement.verdict;
  };

  const resultOfOperation = (operation: SpanIndex, ofRequest: Result, isAlone: boolean): Result => {
    const name = strings[spans.name[operation]];
    if (ofRequest === 'race' && (isAlone || racing.has(name))) return 'race';
    const hasWritten = startsByOperation(trace)
      .get(operation)!
      .some(({ span }) => changingCommands.has(span));
    if (!name.startsWith('mutation')) return hasWritten ? 'writingQuery' : 'query';
    if (ofRequest === 'race') return 'batched';
    return ofRequest === 'same' && !isAlone && !hasWritten ? 'noChange' : ofRequest;
  };
  const resultsOf = (request: SpanIndex): readonly { readonly name: string; readonly result: Result }[] => {
    const result = resultOf(request);
    const operations = requestedOperationsOf(trace, request);
    if (operations.length === 0) return [{ name: strings[spans.name[request]], result }];
    return operations.map((each) => ({
      name: strings[spans.name[each]],
      result: resultOfOperation(each, result, operations.length === 1),
    }));
  };

  const requests = activitiesOf(trace)
    .flatMap((own) => [...own])
    .filter((span) => spans.kind[span] === spanCode.request && stepsByRequest.get(span) !== 'relayed')
    .sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
  const results = [
    ...requests.flatMap(resultsOf),
    ...steps.filter(({ step }) => step === 'http2').map(({ route }) => ({ name: route, result: 'http2' as Result })),
  ];
  return Array.from(
    Map.groupBy(results, ({ name }) => name),
    ([name, own]) => {
      const seen = new Set(own.map(({ result }) => result));
      const result = precedence.find((each) => seen.has(each))!;
      if (result === 'race' || result === 'same') return { name, verdict: result };
      return { name, verdict: 'not checked', reason: uncheckedReasons[result].text, reasonCode: result };
    },
  );
}

/** The routes of the trials that started the calls of a finding, or the operations of their batches. */
function routesOf(trace: Trace, { evidence }: Finding): readonly string[] {
  return evidence.flatMap(({ kind, index }) => {
    if (kind !== 'task') return [];
    const request = startingRequestOf(trace, index);
    const trial =
      request >= 0 ? trialsByRequest(trace).get(request) : trialAt(trace, trace.tasks.thread[index], trace.tasks.createdNs.at(index));
    if (trial === undefined) return [];
    const within = activityWithin(trace, request, index, trace.tasks.createdNs.at(index));
    const isInBatch = requestedOperationsOf(trace, request).includes(within) && trial.first.requests.length === 1;
    return isInBatch ? trace.strings[trace.spans.name[within]] : routeOf(trace, trial);
  });
}

/** The name of a request, and those of the operations of its batch. */
export function namesOf(trace: Trace, request: SpanIndex): readonly string[] {
  return [request, ...requestedOperationsOf(trace, request)].map((span) => trace.strings[trace.spans.name[span]]);
}
