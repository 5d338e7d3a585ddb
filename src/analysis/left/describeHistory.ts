// Tells what has happened to the things of a line, step by step.

import { functionCodes, siteCode } from '../../model/codes.ts';
import type { HandleKind } from '../../model/kinds/handleKinds.ts';
import type { FileMode, ThingKind, ThingStep } from '../../model/kinds/thingKinds.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { baseName, nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { functionName } from '../findings/rule.ts';
import { labelOf } from '../handles/describeHandle.ts';
import { eventOn, programOf } from '../things/describeThing.ts';
import { overlapsOf } from '../things/files.ts';
import { type HistoryEntry, stepOf, type Thing } from '../things/thing.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { fieldHistoriesAtLine } from './fieldHistory.ts';
import { type Histories, type HistoryStep, withoutMiddle } from './history.ts';
import { commandHistoriesAtLine } from './tableHistory.ts';
import { thingsAtLine } from './thingsAtLine.ts';

const maxThings = 5;

export function historiesAtLine(trace: Trace, isLine: (location: SourceLocation) => boolean): Histories {
  const { things, count } = thingsAtLine(trace, isLine, maxThings);
  const ofCommands = commandHistoriesAtLine(trace, isLine, maxThings);
  const ofFields = fieldHistoriesAtLine(trace, isLine, maxThings);
  return {
    count: count + ofCommands.count + ofFields.count,
    things: [
      ...ofCommands.things,
      ...things.map((thing) => ({ kind: thing.kind, title: titles[thing.kind](thing, trace), steps: describeSteps(trace, thing) })),
      ...ofFields.things,
    ].slice(0, maxThings),
  };
}

const titles: Readonly<Record<ThingKind, (thing: Thing, trace: Trace) => TranslatableText>> = {
  stream: ({ name }) => translatableText('A stream ({0})', name || '?'),
  listeners: (thing) => translatableText('The listeners for {0}', eventOn(thing)),
  child: (thing) => translatableText('The child process {0}', programOf(thing)),
  timer: ({ name }) => (name === 'timer' || name === 'interval' ? translatableText('A timer') : translatableText('A timer of {0}', name)),
  file: ({ name }) => translatableText('The file {0}', baseName(name)),
  lock: ({ name }) => translatableText('The lock of {0}', name),
  handles: ({ name, detail }, trace) => translatableText('Handles: {0}', labelOf(trace, { kind: name as HandleKind, port: detail })),
  generator: ({ name }) => translatableText('The generator {0}', name),
  table: ({ name }) => translatableText('The table {0}', name),
};

function describeSteps(trace: Trace, thing: Thing): readonly HistoryStep[] {
  const { steps, kind, createdNs, task, location } = thing;
  const overlapping = new Set(
    overlapsOf(trace).flatMap(({ file, opens }) => (file === thing ? [opens[0].timeNs > opens[1].timeNs ? opens[0] : opens[1]] : [])),
  );
  const describe = (step: HistoryEntry): HistoryStep => {
    const plain = stepTexts[step.step](step, kind);
    // The line of a hand-over has only added the listener.
    const text = step.step === 'handOver' ? plain : withCaller(trace, plain, step);
    const message = overlapping.has(step) ? translatableText('{0}, while another call had it open', text) : text;
    return { timeNs: step.timeNs, message, location: sourceLocation(trace, step.source), task: step.task };
  };
  const hasStart = kind === 'stream' || kind === 'child' || kind === 'timer' || kind === 'generator';
  const created = thing.isMadeByLibrary
    ? { message: translatableText('created by a library, or at an unknown line'), location: null }
    : { message: withCaller(trace, translatableText('created'), stepOf('idle', createdNs, task)), location };
  const start = hasStart ? [{ ...created, timeNs: createdNs, task }] : [];
  return [...start, ...withoutMiddle(steps, ({ timeNs }) => timeNs, describe)];
}

/** A site from a stack knows its function, also if that is synchronous. Callbacks of Node.js are no callers of the user's. */
function withCaller(trace: Trace, text: TranslatableText, { task, source }: HistoryEntry): TranslatableText {
  const ofStack = source !== 0 && trace.sources.kind[source] === siteCode.error ? nameOfSource(trace, source) : '';
  const name = ofStack || (functionCodes.has(trace.tasks.kind[task]) ? nameOfTask(trace, task) : null);
  return name === null ? text : translatableText('{0}, in {1}', text, functionName(name));
}

const modeTexts: Readonly<Record<FileMode, TranslatableText>> = {
  read: translatableText('opened to read'),
  replace: translatableText('opened to replace its content'),
  append: translatableText('opened to append'),
  update: translatableText('opened to write'),
  rename: translatableText('replaced by another file'),
  remove: translatableText('its removal or renaming began'),
  list: translatableText('its entries were requested'),
};

function sized(text: TranslatableText, { amount }: HistoryEntry): TranslatableText {
  return amount === 0 ? text : translatableText('{0} ({1})', text, { bytes: amount });
}

function withDetail(text: TranslatableText, detail: TextValue): TranslatableText {
  return detail === '' ? text : translatableText('{0} ({1})', text, detail);
}

const stepTexts: Readonly<Record<ThingStep, (step: HistoryEntry, kind: ThingKind) => TranslatableText>> = {
  idle: (_, kind) => (kind === 'handles' ? translatableText('no longer keeps the process open') : translatableText('has nothing pending')),
  unread: (step) => sized(translatableText('has unread data and no reader'), step),
  paused: (step) => sized(translatableText('has unread data, and is paused'), step),
  writing: (step) => sized(translatableText('has not completed a write'), step),
  unended: () => translatableText('has written everything, and is not ended'),
  open({ detail }, kind) {
    if (kind === 'file') return modeTexts[detail as FileMode];
    if (kind === 'lock') return translatableText('granted');
    return kind === 'handles'
      ? translatableText('keeps the process open')
      : translatableText('has nothing pending, and its file is still open');
  },
  count: ({ amount }) => translatableText('listeners now: {0}', { count: amount }),
  listen: ({ detail }) => withDetail(translatableText('got a reader'), detail),
  handOver: ({ detail }) => withDetail(translatableText('passed to a listener'), detail),
  write: () => translatableText('written to'),
  pipe: ({ detail }) =>
    detail === '' ? translatableText('piped into another stream') : translatableText('another stream was piped into it'),
  unpipe: () => translatableText('lost the stream that was piped into it'),
  read: () => translatableText('gave its first data to a reader'),
  end: () => translatableText('was ended'),
  destroy: () => translatableText('destroy() was called'),
  endOfData: () => translatableText('was read to its end'),
  finish: () => translatableText('has finished writing'),
  error: () => translatableText('emitted an error'),
  close({ detail }, kind) {
    if (kind === 'child') return translatableText('its pipes have closed');
    if (kind === 'file') return detail === 'read' ? translatableText('a read has finished') : translatableText('a write has finished');
    return kind === 'stream' ? translatableText('closed') : translatableText('has ended');
  },
  start: () => translatableText('has started'),
  kill: () => translatableText('kill() was called'),
  exit: ({ detail }) => withDetail(translatableText('has exited'), detail),
  add: ({ amount }) => translatableText('listener number {0} was added', { count: amount }),
  fire: () => translatableText('fired'),
  clear: () => translatableText('cleared'),
  request: (_, kind) => (kind === 'lock' ? translatableText('requested') : translatableText('began to wait')),
  release: () => translatableText('released'),
  yield: () => translatableText('yielded'),
};
