// The code of each name of an enumeration, for loops over columns.

import { type SiteKind, siteKinds } from './facts/sites.ts';
import { type ValueShape, valueShapes } from './facts/spots.ts';
import { type HandoffKind, handoffKinds } from './kinds/handoffKinds.ts';
import * as names from './vocabulary.ts';

type Codes<Name extends string> = Readonly<Record<Name, number>>;

function codes<Name extends string>(list: readonly Name[]): Codes<Name> {
  return Object.fromEntries(list.map((name, code) => [name, code])) as Codes<Name>;
}

export const eventCode: Codes<names.EventKind> = codes(names.eventKinds);
export const taskCode: Codes<names.TaskKind> = codes(names.taskKinds);
export const reasonCode: Codes<names.WaitReason> = codes(names.waitReasons);
export const outcomeCode: Codes<names.Outcome> = codes(names.outcomes);
export const spanCode: Codes<names.SpanKind> = codes(names.spanKinds);
export const markCode: Codes<names.MarkKind> = codes(names.markKinds);
export const activityCode: Codes<names.ActivityOutcome> = codes(names.activityOutcomes);
export const transportCode: Codes<names.Transport> = codes(names.transports);
export const siteCode: Codes<SiteKind> = codes(siteKinds);
export const shapeCode: Codes<ValueShape> = codes(valueShapes);

export const functionCodes: ReadonlySet<number> = names.taskCodesOf('function');
/** Calls that wait for results: those of async functions, and of generators that are coroutines. */
export const coroutineCodes: ReadonlySet<number> = new Set([taskCode['async function'], taskCode.generator]);
export const functionSiteCodes: ReadonlySet<number> = new Set([
  siteCode['async function'],
  siteCode['async generator'],
  siteCode.generator,
]);
export const callbackCodes: ReadonlySet<number> = names.taskCodesOf('callback');
export const timerCodes: ReadonlySet<number> = new Set([taskCode.timer, taskCode.interval]);

/** The kinds of activities in which a program serves somebody: requests, attempts of jobs, and handlers of messages and calls. */
export const servedKinds: readonly ServedKind[] = ['request', ...handoffKinds];
export type ServedKind = 'request' | HandoffKind;
export const servedCodes: ReadonlySet<number> = new Set(servedKinds.map((kind) => spanCode[kind]));
/** Those of them that a send starts. */
export const handlerCodes: ReadonlySet<number> = new Set(handoffKinds.map((kind) => spanCode[kind]));
/** The kinds of spans for which tasks work. An operation within one of the others is only a part of that one. */
export const ownerCodes: ReadonlySet<number> = new Set([...servedCodes, spanCode.test, spanCode.operation]);

/** The marks that are lines of output. */
export const outputCodes: ReadonlySet<number> = new Set([markCode.console, markCode.stdout, markCode.stderr]);
