// The codes of the kinds that replay writes into tables.

import { siteKinds } from '../model/facts/sites.ts';
import {
  codeOf,
  type EventKind,
  eventKinds,
  type Outcome,
  outcomes,
  type TaskKind,
  taskKinds,
  type WaitReason,
  waitReasons,
} from '../model/vocabulary.ts';

function codes<Name extends string>(list: readonly Name[]): Readonly<Record<Name, number>> {
  return Object.fromEntries(list.map((name, code) => [name, code])) as Record<Name, number>;
}

export const eventCode: Readonly<Record<EventKind, number>> = codes(eventKinds);
export const taskCode: Readonly<Record<TaskKind, number>> = codes(taskKinds);
export const reasonCode: Readonly<Record<WaitReason, number>> = codes(waitReasons);
export const outcomeCode: Readonly<Record<Outcome, number>> = codes(outcomes);
export const yieldSite: number = codeOf(siteKinds, 'yield');
export const forAwaitSite: number = codeOf(siteKinds, 'for await');
export const asyncFunctionSite: number = codeOf(siteKinds, 'async function');
export const asyncGeneratorSite: number = codeOf(siteKinds, 'async generator');
