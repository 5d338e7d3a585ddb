// The streams that nothing reads or ends, the listeners that have piled up, and the pipes that outlive their child process.

import { type ThingStep, thingSteps } from '../../model/kinds/thingKinds.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { packageAt } from '../beneath/workBeneath.ts';
import { exitCallOf } from '../exitCalls.ts';
import { relatedAt, relatedInPackage } from '../findings/finding.ts';
import { observationsOf } from '../observations.ts';
import { eventOn, programOf } from '../things/describeThing.ts';
import { maxUsualListeners, pileAt } from '../things/piledListeners.ts';
import { recordedThingsOf } from '../things/recordedThings.ts';
import { type HistoryEntry, stateAt, stepsUntil, type Thing } from '../things/thing.ts';
import { groupByLine, type Left, type Moment, relatedExit } from './left.ts';

/** A program may keep a few files open, such as its logs. */
const maxUsualOpen = 4;
/** Pipes close right after the exit, unless another process has inherited them. A busy machine needs less than this. */
const maxClosingNs = 500e6;

export function leftThings(moment: Moment): readonly Left[] {
  const things = recordedThingsOf(moment.trace).filter(
    ({ thread, createdNs }) => moment.hasLaterThings(thread) && createdNs <= moment.timeOf(thread),
  );
  const ofKind = (kind: Thing['kind']): readonly Thing[] => things.filter((thing) => thing.kind === kind);
  return [
    ...leftStreams(moment, ofKind('stream')),
    ...leftListeners(moment, ofKind('listeners')),
    ...leftChildren(moment, ofKind('child')),
  ];
}

/** For one stream, and for several. `{0}` is the class, and `{1}` the number. */
const streamTexts: Readonly<Partial<Record<ThingStep, (name: string, count: TextValue | null) => TranslatableText>>> = {
  unread: (name, count) =>
    count === null
      ? translatableText('A stream ({0}) has unread data and no reader.', name)
      : translatableText('{1} streams ({0}) have unread data and no reader.', name, count),
  paused: (name, count) =>
    count === null
      ? translatableText('A stream ({0}) has unread data, and is paused.', name)
      : translatableText('{1} streams ({0}) have unread data, and are paused.', name, count),
  writing: (name, count) =>
    count === null
      ? translatableText('A stream ({0}) has not completed a write.', name)
      : translatableText('{1} streams ({0}) have not completed a write.', name, count),
  unended: (name, count) =>
    count === null
      ? translatableText('A stream ({0}) was written to, and not ended.', name)
      : translatableText('{1} streams ({0}) were written to, and not ended.', name, count),
  open: (name, count) =>
    count === null
      ? translatableText('A stream ({0}) has its file open.', name)
      : translatableText('{1} streams ({0}) have their files open.', name, count),
};

function leftStreams(moment: Moment, streams: readonly Thing[]): readonly Left[] {
  const { trace, timeOf } = moment;
  const omitted = new Set(observationsOf(trace, 'thingsOmitted').map(({ name }) => name));
  const isEnd = moment.atNs === Number.POSITIVE_INFINITY;
  // A write that process.exit() has cut off will never complete.
  const hasLasted = (thread: number, { step, timeNs }: HistoryEntry): boolean =>
    moment.hasLasted(thread, timeNs) || (isEnd && step === 'writing' && exitCallOf(trace, thread) >= 0);
  const found = streams.flatMap((thing) => {
    const state = stateAt(thing, timeOf(thing.thread));
    if (state === undefined || (state.step === 'unended' && isInner(thing))) return [];
    return state.step in streamTexts && (!isEnd || hasLasted(thing.thread, state)) ? [{ thing, state }] : [];
  });
  // A stream without a reader is why those before it can't complete their writes.
  found.sort((a, b) => thingSteps.indexOf(a.state.step) - thingSteps.indexOf(b.state.step));
  return groupByLine(
    found,
    ({ thing }) => thing.location,
    ({ thing, state }) => `${thing.name} ${state.step}`,
  ).map(([location, alike]) => {
    const [{ thing, state }, count] = [alike[0], alike.length];
    const isPartial = omitted.has(thing.name) || !moment.hasThings(thing.thread);
    const number = count === 1 ? null : isPartial ? translatableText('At least {0}', { count }) : { count };
    const isHeldUp = state.step === 'unread' || state.step === 'paused' || state.step === 'writing';
    return {
      ...entryOf(thing, location, count),
      kind: 'stream',
      message: streamTexts[state.step]!(thing.name || '?', number),
      related: [...relatedOf(trace, thing, location), ...(isEnd && state.step === 'writing' ? relatedExit(trace, thing.thread) : [])],
      isUnusual:
        hasLasted(thing.thread, state) &&
        !(isInner(thing) && trace.threads[thing.thread].isFinished) &&
        (isHeldUp || (state.step === 'open' && count > maxUsualOpen)),
    };
  });
}

/** Whether only a library has made and used a stream. The user can't end it, and many libraries just drop the parser of a closed connection. */
function isInner({ isMadeByLibrary, steps }: Thing): boolean {
  return isMadeByLibrary === true && steps.every(({ source }) => source === 0);
}

function leftListeners(moment: Moment, lists: readonly Thing[]): readonly Left[] {
  const { trace, timeOf } = moment;
  const gone = moment.atNs === Number.POSITIVE_INFINITY ? lists.filter((thing) => pileAt(trace, thing, timeOf(thing.thread)) === null) : [];
  return [...presentListeners(moment, lists), ...formerListeners(trace, gone)];
}

/** Those that only grew, until their event or the end of their emitter removed them all. */
function formerListeners(trace: Trace, lists: readonly Thing[]): readonly Left[] {
  const piles = lists
    .flatMap((thing) => pileAt(trace, thing, peakTimeOf(thing)) ?? [])
    .filter(({ count, hasShrunk, isRepeated }) => count > maxUsualListeners && isRepeated && !hasShrunk);
  return groupByLine(piles, ({ adds }) => sourceLocation(trace, adds[0].source)).map(([location, [{ thing, count }]]) => ({
    ...entryOf(thing, location, count),
    kind: 'listeners',
    message: translatableText(
      'At least {0} listeners for {1} piled up before they were removed. They were added here.',
      { count },
      eventOn(thing),
    ),
    related: relatedAt(trace, thing.caller, translatableText('Called from here')),
    isUnusual: false,
  }));
}

function peakTimeOf({ steps }: Thing): number {
  return steps.reduce((peak, step) => (step.amount > peak.amount ? step : peak), { amount: 0, timeNs: 0 }).timeNs;
}

function presentListeners({ trace, timeOf }: Moment, lists: readonly Thing[]): readonly Left[] {
  const piles = lists.flatMap((thing) => pileAt(trace, thing, timeOf(thing.thread)) ?? []).sort((a, b) => b.count - a.count);
  return groupByLine(
    piles,
    ({ adds }) => sourceLocation(trace, adds[0].source),
    ({ thing }) => thing.detail,
  ).map(([location, [{ thing, count, isMixed, adds }]]) => ({
    ...entryOf(thing, location, count),
    kind: 'listeners',
    message: isMixed
      ? translatableText('{0} listeners for {1} are left, many of them added here.', { count }, eventOn(thing))
      : packageAt(trace, location) === ''
        ? translatableText('{0} listeners for {1} are left, added here.', { count }, eventOn(thing))
        : translatableText('{0} listeners for {1} are left, added here by {2}.', { count }, eventOn(thing), packageAt(trace, location)),
    related: [...relatedInPackage(trace, adds[0].packageSource), ...relatedAt(trace, thing.caller, translatableText('Called from here'))],
    isUnusual: count > maxUsualListeners,
  }));
}

/** At the end, also those whose pipes have closed late: the program had to wait for them. */
function leftChildren({ trace, timeOf, atNs }: Moment, children: readonly Thing[]): readonly Left[] {
  const found = children.flatMap((thing) => {
    const steps = stepsUntil(thing, timeOf(thing.thread));
    const [exit, close] = (['exit', 'close'] as const).map((kind) => steps.find(({ step }) => step === kind));
    const isOver = close !== undefined && atNs !== Number.POSITIVE_INFINITY;
    return exit === undefined || isOver || (close?.timeNs ?? timeOf(thing.thread)) - exit.timeNs < maxClosingNs
      ? []
      : [{ thing, exit, close }];
  });
  return groupByLine(found, ({ thing }) => thing.location).map(([location, alike]) => {
    const [{ thing, exit, close }] = alike;
    const after = ({ timeNs }: HistoryEntry): TextValue => ({ ns: timeNs - thing.createdNs });
    const message =
      close === undefined
        ? translatableText('The child process {0} ended after {1}, but its pipes are still open.', programOf(thing), after(exit))
        : translatableText(
            'The child process {0} ended after {1}, but its pipes closed only after {2}.',
            programOf(thing),
            after(exit),
            after(close),
          );
    return {
      ...entryOf(thing, location, alike.length),
      kind: 'child',
      message,
      related: relatedOf(trace, thing, location),
      isUnusual: true,
    };
  });
}

function entryOf({ task }: Thing, location: SourceLocation, count: number): Pick<Left, 'location' | 'count' | 'evidence'> {
  return { location, count, evidence: { kind: 'task', index: task } };
}

const stepTexts: Readonly<Partial<Record<ThingStep, (detail: string) => TranslatableText>>> = {
  handOver: (event) =>
    event === '' ? translatableText('It was passed to this listener') : translatableText('It was passed to this listener for "{0}"', event),
  pipe: () => translatableText('It was piped here'),
  write: () => translatableText('It was written to here'),
  kill: () => translatableText('It was killed here'),
};

/** The first line of each kind of use. */
function relatedOf(trace: Trace, { steps, caller }: Thing, own: SourceLocation): Left['related'] {
  const uses = Array.from(
    Map.groupBy(
      steps.filter(({ step, source }) => step in stepTexts && source !== 0),
      ({ step }) => step,
    ).values(),
    ([first]) => first,
  );
  return uses
    .flatMap(({ step, source, detail }) =>
      relatedAt(trace, source, stepTexts[step]!(detail)).filter(
        ({ location }) => step === 'handOver' || location.line !== own.line || location.file !== own.file,
      ),
    )
    .concat(relatedAt(trace, caller, translatableText('Called from here')));
}
