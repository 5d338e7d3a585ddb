// Says in words what a step has done.

import { timeByState } from '../../analysis/account/threadStates.ts';
import type { Effect, EffectKind } from '../../analysis/steps/effects.ts';
import type { Ending } from '../../analysis/steps/endings.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import { describeLock } from '../../analysis/steps/lockNames.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { defaultThresholds } from '../../model/contract/launch.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { displayName } from '../../text/displayName.ts';
import { formatDuration } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import { targetOf } from './describeWaits.ts';
import type { RecordedStop } from './stoppedCalls.ts';

export interface Words {
  readonly atNs: Nanoseconds;
  readonly text: string;
  readonly location?: SourceLocation | null;
  /** Set if it only says how the step gives up its thread. */
  readonly isEnding?: true;
}

const effectTexts: Readonly<Record<EffectKind, (text: string, effect: Effect, step: Step) => string>> = {
  print: (text) => `“${text.replaceAll(/\s+/g, ' ')}”`,
  read: (place) => t('reads {0}', place),
  write: (place) => t('writes {0}', place),
  statement: (name) => name,
  request: (lock) => t('wants {0}', translateText(describeLock(lock))),
  acquire: (lock) => t('gets {0}', translateText(describeLock(lock))),
  release: (lock) => t('releases {0}', translateText(describeLock(lock))),
  reject: describeRejection,
  throw: () => t('throws'),
  note: (text) => text,
};

/** Without a record of the error, as under a debugger, the line of the step must not be taken for that of the throw. */
function describeRejection(className: string, { location }: Effect, step: Step): string {
  if (location !== null) return t('throws {0} at {1}', className, shortLocation(location));
  if (className !== '') return t('throws {0}', className);
  return step.location === null ? t('throws') : t('throws after line {0}', String(step.location.line));
}

/** Each of these has one record, so that two equal ones have happened twice. */
const countedKinds: ReadonlySet<EffectKind> = new Set(['print', 'statement']);

/**
 * In order of time. An ending that the lanes show anyway is only named if there is nothing else to say.
 * `stops`: set during a debug session, in which a step shows its statement.
 */
export function wordsOfStep(trace: Trace, step: Step, ofMessages: readonly Words[], stops?: readonly RecordedStop[]): readonly Words[] {
  const { ending, toNs } = step;
  const ofPause = stops === undefined ? wordsOfStandstill(trace, step) : wordsOfStop(step, stops);
  const words = withCounts([...ofMessages, ...wordsOfEffects(step), ...ofPause].sort((a, b) => a.atNs - b.atNs));
  const namesEnding = words.length === 0 || ending.kind === 'yield' || ending.kind === 'race' || ending.kind === 'any';
  const statement = stops !== undefined && ending.kind === 'await' ? awaitOf(trace, step) : null;
  const text = namesEnding ? (statement ?? endingText(trace, ending)) : '';
  return text === ''
    ? words
    : [...words, { atNs: toNs, text, isEnding: true, location: words.length === 0 ? sourceLocation(trace, ending.source ?? 0) : null }];
}

/** Adds the length of a step that has computed for as long as a stall, at the place among its words where it has taken that time. */
export function withComputation(trace: Trace, { thread, fromNs, toNs, slices }: Step, words: readonly Words[]): readonly Words[] {
  const wasPaused = slices.length > 1;
  if (wasPaused || toNs - fromNs < defaultThresholds.stallNs) return words;
  const { running, blocked } = timeByState(trace, thread, fromNs, toNs);
  if (running + blocked < defaultThresholds.stallNs) return words;
  const times = [fromNs, ...words.map(({ atNs }) => atNs), toNs];
  const gaps = times.slice(1).map((atNs, at) => atNs - times[at]);
  const longest = gaps.reduce((found, gap, at) => (gap > gaps[found] ? at : found), 0);
  return words.toSpliced(longest, 0, { atNs: times[longest] + gaps[longest] / 2, text: t('runs for {0}', formatDuration(toNs - fromNs)) });
}

function wordsOfStandstill({ header }: Trace, { fromNs, toNs }: Step): readonly Words[] {
  const pause = header.standstills?.find(({ atNs }) => atNs >= fromNs && atNs <= toNs);
  return pause === undefined ? [] : [{ atNs: pause.atNs, text: t('pauses') }];
}

/** Of several stops in one step, the last one. */
function wordsOfStop({ thread, fromNs, toNs }: Step, stops: readonly RecordedStop[]): readonly Words[] {
  const stop = stops.findLast((each) => each.thread === thread && each.atNs >= fromNs && each.atNs <= toNs);
  return stop === undefined ? [] : [{ atNs: stop.atNs, text: stop.statement || t('pauses'), location: stop.location }];
}

/** The `await` with which the step ends, such as `await load()`. */
function awaitOf(trace: Trace, { task, toNs }: Step): string | null {
  const waits = waitsOf(trace, task);
  const wait = waits[countBefore(waits.length, (at) => trace.waits.startNs.at(waits[at]) <= toNs) - 1];
  return wait === undefined ? null : targetOf(trace, wait);
}

function endingText({ strings, tasks }: Trace, ending: Ending): string {
  switch (ending.kind) {
    case 'call':
      return t('calls {0}', displayName(strings[tasks.name[ending.task]]));
    case 'resume':
      return t('resumes {0}', displayName(strings[tasks.name[ending.task]]));
    case 'race':
    case 'any':
      return t('awaits {0}', `Promise.${ending.kind}`);
    case 'await':
      return t('awaits');
    case 'yield':
      return t('yields');
    case 'return':
      return t('returns');
    case 'other':
      return '';
    default:
      return assertUnreachable(ending);
  }
}

/** `sends map ×4` for four in a row. */
function withCounts(words: readonly Words[]): readonly Words[] {
  const runs: (Words & { count: number })[] = [];
  for (const each of words) {
    if (runs.at(-1)?.text === each.text) runs.at(-1)!.count++;
    else runs.push({ ...each, count: 1 });
  }
  return runs.map(({ text, count, ...rest }) => ({ ...rest, text: count === 1 ? text : `${text} ×${count}` }));
}

/** One access can have several records, as the second of its own pair and as the write between those of another. */
function wordsOfEffects(step: Step): readonly Words[] {
  const words = step.effects.map((effect) => ({ atNs: effect.atNs, text: effectTexts[effect.kind](effect.text, effect, step).trim() }));
  return words.filter(({ text }, at) => countedKinds.has(step.effects[at].kind) || text !== words[at - 1]?.text);
}
