// Lists every route of a run of `explore --duplicate` with its verdict.

import { spanCode } from '../../model/codes.ts';
import { type RouteVerdict, type UncheckedReason, uncheckedReasons } from '../../model/schedule/duplicationReport.ts';
import { safeMethods } from '../../model/schedule/trials.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { unitsOf } from '../databases/races/units.ts';
import { hasChanged } from '../databases/rowAccesses.ts';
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

  const resultOf = (request: SpanIndex): Result => {
    const step = stepsByRequest.get(request);
    if (step === 'tls' || step === 'upload' || step === 'busy') return step;
    const trial = trialsByRequest(trace).get(request);
    const isSafe = safeMethods.includes(strings[spans.name[request]].split(' ')[0]);
    if (isSafe) return writing.has(request) ? 'writingGet' : 'onlyReads';
    if (trial === undefined) return 'cut';
    const judgement = judgementsOf(trace).get(trial)!;
    // A mock of another service has no part in the verdict on its caller.
    const isOnlyCalled =
      step === 'nested' && !copiesOf(trial).some(({ accesses }) => accesses.some((each) => isCalled(each) && each.request === request));
    if (isOnlyCalled) return 'onlyCalled';
    if (racing.has(routeOf(trace, trial))) return 'race';
    if (judgement.verdict === 'race') return 'withoutFinding';
    return judgement.verdict === 'not checked' ? judgement.reason : judgement.verdict;
  };

  const requests = activitiesOf(trace)
    .flatMap((own) => [...own])
    .filter((span) => spans.kind[span] === spanCode.request && stepsByRequest.get(span) !== 'relayed')
    .sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b));
  const results = [
    ...requests.map((request) => ({ name: strings[spans.name[request]], result: resultOf(request) })),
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

/** The routes of the trials that started the calls of a finding. */
function routesOf(trace: Trace, { evidence }: Finding): readonly string[] {
  return evidence.flatMap(({ kind, index }) => {
    if (kind !== 'task') return [];
    const request = startingRequestOf(trace, index);
    const trial =
      request >= 0 ? trialsByRequest(trace).get(request) : trialAt(trace, trace.tasks.thread[index], trace.tasks.createdNs.at(index));
    return trial ? routeOf(trace, trial) : [];
  });
}
