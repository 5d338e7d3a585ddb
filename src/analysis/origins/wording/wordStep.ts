// The sentence for each type of step of a slice.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { exactNameOf } from '../../activities/exactName.ts';
import { nameOf } from '../../attribution/commandFacts.ts';
import { placeOfSource } from '../../memory/dataRaces.ts';
import { threadName } from '../../threadNames.ts';
import { activityOf } from '../../values/callTree.ts';
import type { Change } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import type { Origin, RelatedRow } from '../origin.ts';
import type { SliceStep } from '../slice/backwardSlice.ts';
import { ownerOfSend } from '../slice/messages.ts';
import { inputsOf } from '../slice/operands.ts';
import type { Passing, SliceNode } from '../slice/slicer.ts';
import { at, callAt, callerOf, callText, changeText, listValues, nameAt, related, valueAt, was } from './words.ts';

/** Of a longer way of copies, the first and the last ones are listed. */
const maxCopies = 6;
const maxEarlier = 4;

type StepOf<Type extends SliceStep['type']> = SliceStep & { readonly type: Type };

export function wordStep(log: ValueLog, step: SliceStep): Origin {
  const { kind, from, node, to = node.subject } = step;
  const copies = copiesBefore(log, node).filter(({ row }) => at(log, row) !== at(log, from));
  const listed = copies.length > maxCopies ? copies.toSpliced(2, copies.length - maxCopies) : copies;
  const span = step.type === 'command' && { span: step.command.span };
  return { kind, message: sentenceOf(log, step), from, to, related: [...relatedOf(log, step), ...listed], ...span };
}

/** In `a[f()] += x`, the read of the field has no row. */
function lacksOldValue(log: ValueLog, { from, operands }: StepOf<'computed'>): boolean {
  const { role, holder, first, name } = log.spotOf(from);
  return role === 'setField' && holder >= first && operands.length > 0 && !operands.some((row) => log.spotOf(row).name === name);
}

function sentenceOf(log: ValueLog, step: SliceStep): TranslatableText {
  const { from, node, kind, to = node.subject } = step;
  const [start, place, call] = [was(log, to), at(log, from), callAt(log, from)];
  switch (step.type) {
    case 'equalCopy':
      return translatableText('{0} It probably comes from the identical value at {1}, in {2}.', start, place, call);
    case 'equalOutside':
      return translatableText(
        '{0} It passed through code that is not yours, and probably comes from the identical value that {1} had at {2}.',
        start,
        call,
        place,
      );
    case 'unwritten':
      return translatableText('{0} The writer of {1} is unknown.', start, nameAt(log, from));
    case 'created':
      return translatableText('{0} It was created at {1}, in {2}.', start, place, call);
    case 'literal':
      return translatableText('{0} It comes from the code at {1}, in {2}.', start, place, call);
    case 'import':
      return kind === 'outside'
        ? translatableText('{0} It is imported.', start)
        : translatableText('{0} It is imported, and probably the variable that {1} set at {2}.', start, call, place);
    case 'loop':
      return translatableText('{0} The loop at {1} gave it this value.', start, place);
    case 'argument':
      return from === node.row
        ? translatableText('{0} Unrecorded code passed it to {1}.', start, log.functionOf(log.rows.frame[from]).name)
        : translatableText('{0} It is an argument of {1}. The code at {2} led to that call.', start, callAt(log, node.row), place);
    case 'result':
      return resultSentence(log, to, from);
    case 'hot':
      return translatableText(
        '{0} {1} ran too often to have its values recorded.',
        resultSentence(log, to, from),
        log.spotOf(step.doubt).name,
      );
    case 'caught':
      return translatableText('This code ran because {0} caught {1} at {2}.', call, log.previewOf(from), place);
    case 'tested':
      return translatableText('{0} That is the last condition that was checked before this code ran.', start);
    case 'calledThrough':
      return translatableText(
        'This code was called through {0}, which was {1} at {2}, in {3}.',
        nameAt(log, from),
        valueAt(log, from),
        place,
        call,
      );
    case 'ended':
      return translatableText('{0} The wait for it ended with {1}, which returned nothing.', start, call);
    case 'returned':
      return translatableText('{0} It came after {1} had returned {2} at {3}.', start, call, valueAt(log, from), place);
    case 'woken':
      return translatableText('{0} The wait for it was ended by {1} at {2}.', start, call, place);
    case 'computed':
      if (lacksOldValue(log, step))
        return translatableText('{0} It was computed at {1} from its old value and {2}.', start, place, listValues(log, step.operands));
      return step.operands.length === 0
        ? translatableText('{0} It comes from the code at {1}, in {2}.', start, place, call)
        : translatableText('{0} It was computed at {1} from {2}.', start, place, listValues(log, step.operands));
    case 'write':
      return translatableText('{0} Before that, {1} ran {2} at {3}.', start, call, changeText(log, step.change), place);
    case 'moved':
      return translatableText(
        '{0} The last recorded change that could have set it is {1} at {2}, in {3}.',
        start,
        changeText(log, step.change),
        place,
        call,
      );
    case 'element':
      return kind === 'presumed'
        ? translatableText(
            '{0} It is probably the identical value that {1} stored there, with {2} at {3}.',
            start,
            call,
            changeText(log, step.change),
            place,
          )
        : translatableText('{0} The same value was put there by {1}, with {2} at {3}.', start, call, changeText(log, step.change), place);
    case 'contents':
      return translatableText(
        '{0} Its last recorded change is {1} at {2}.',
        was(log, node.row),
        changeText(log, step.changes.at(-1)!),
        place,
      );
    case 'sharedWrite':
      return translatableText(
        '{0} It is in shared memory, and probably comes from {1}, which ran {2} at {3}.',
        start,
        threadName(log.trace, log.threadOf(from)),
        changeText(log, step.change),
        place,
      );
    case 'sharedBytes':
      return translatableText(
        '{0} It is in shared memory, and no recorded write has this value. One of its writers is {1}, at {2}.',
        start,
        threadName(log.trace, log.trace.tasks.thread[step.write.task]),
        placeOfSource(log.trace, step.write.source) ?? translatableText('an unknown line'),
      );
    case 'outsideWrite':
      return translatableText('{0} It was changed outside your code, or by unrecorded code, after {1}.', start, changeAt(log, step.change));
    case 'doubt':
      return step.change === null
        ? translatableText('{0} Its writer is unknown, because {1}.', start, doubtText(log, step))
        : translatableText(
            '{0} Its writer is unknown: the last recorded write is {1}, but {2}.',
            start,
            changeAt(log, step.change),
            doubtText(log, step),
          );
    case 'effects':
      return translatableText(
        '{0} It may have been changed by {1} at {2}, in {3}.',
        stateSentence(log, step.given, to),
        callText(log, from),
        place,
        call,
      );
    case 'message':
      return messageSentence(log, step);
    case 'command':
      return step.isKnown
        ? translatableText('{0} It came from the response to {1} at {2}.', start, nameOf(log.trace, step.command), place)
        : translatableText('{0} It probably came from the response to {1} at {2}.', start, nameOf(log.trace, step.command), place);
  }
}

function changeAt(log: ValueLog, change: Change): string {
  return `${changeText(log, change)} (${at(log, change.row)})`;
}

function resultSentence(log: ValueLog, subject: ValueIndex, call: ValueIndex): TranslatableText {
  const isNamed = (row: ValueIndex): boolean => nameAt(log, row) !== '' || log.objectOf(row) !== 0 || log.spotOf(row).role !== 'literal';
  const [inputs, name] = [listValues(log, inputsOf(log, call).filter(isNamed)), log.spotOf(call).name || '…'];
  const result = nameAt(log, subject).endsWith(name)
    ? translatableText('{0} gave {1} at {2}', name, valueAt(log, subject), at(log, call))
    : translatableText('{0} It is the result of {1} at {2}', was(log, subject), name, at(log, call));
  return inputs === '' ? translatableText('{0}.', result) : translatableText('{0}, with {1}.', result, inputs);
}

function doubtText(log: ValueLog, { doubt, from }: StepOf<'doubt' | 'hot'>): TranslatableText {
  if (doubt === from) return translatableText('the value is masked, so it can’t be compared');
  if (doubt < 0) return translatableText('the trace has a gap');
  return log.shapeOf(doubt) === 'missed'
    ? translatableText('a later write at {0} has no record of its target', at(log, doubt))
    : translatableText('the object that {0} changed was not recorded', at(log, doubt));
}

function stateSentence(log: ValueLog, given: StepOf<'effects'>['given'], row: ValueIndex): TranslatableText {
  if (given === 'key') return translatableText('{0} at {1} reads state outside your code.', callText(log, row), at(log, row));
  if (given === 'holder') return was(log, row);
  return translatableText('{0} at {1} keeps its state outside your code.', nameAt(log, row) || valueAt(log, row), at(log, row));
}

function messageSentence(log: ValueLog, { send, sender, isKnown, sent, to, node }: StepOf<'message'>): TranslatableText {
  const { trace } = log;
  const activity = isKnown ? activityOf(log, sender) : ownerOfSend(log, send);
  const start = [was(log, node.subject), activity >= 0 ? exactNameOf(trace, activity) : threadName(trace, threadOfEvent(trace, send))];
  if (sender < 0) return translatableText('{0} It came with a message from {1}, whose line is unknown.', ...start);
  const values = [...start, at(log, sender), listValues(log, sent, 80) || '…'];
  if (!isKnown)
    return translatableText('{0} It came with a message that a package sent for {1}, probably with the value at {2}: {3}.', ...values);
  return to === node.subject
    ? translatableText('{0} It came with a message that {1} sent at {2}: {3}.', ...values)
    : translatableText('{0} Its body came later, with a message that {1} sent at {2}: {3}.', ...values);
}

function relatedOf(log: ValueLog, step: SliceStep): readonly RelatedRow[] {
  const listed = (row: ValueIndex, deed: string): TranslatableText => translatableText('{0}, in {1}', deed, callAt(log, row));
  const earlier = (row: ValueIndex): readonly RelatedRow[] =>
    related(log, row, translatableText('Earlier: {0}', listed(row, callText(log, row))));
  switch (step.type) {
    case 'write':
      return callerOf(log, step.from);
    case 'doubt':
    case 'outsideWrite':
      return related(log, step.change?.row ?? -1, translatableText('The last recorded write is here.'));
    case 'contents':
      return step.changes.length > 1 ? step.changes.flatMap((each) => related(log, each.row, listed(each.row, changeText(log, each)))) : [];
    case 'effects':
      return step.calls.slice(-maxEarlier, -1).flatMap(earlier);
    case 'command':
      return step.earlier.slice(-maxEarlier).flatMap(({ row }) => earlier(row));
    default:
      return [];
  }
}

/** The lines that have only passed the value on, from the step before. */
function copiesBefore(log: ValueLog, last: SliceNode): readonly RelatedRow[] {
  const byLine = new Map<string, readonly RelatedRow[]>();
  for (let node = last; node.parent !== undefined && node.passing !== undefined; node = node.parent)
    if (node.passing !== 'copied' && !byLine.has(at(log, node.row)))
      byLine.set(at(log, node.row), related(log, node.row, passingSentence(log, node.passing, node.row, node.parent.row)));
  return [...byLine.values()].flat().reverse();
}

function passingSentence(log: ValueLog, passing: Passing, row: ValueIndex, next: ValueIndex): TranslatableText {
  switch (passing) {
    case 'stored':
      return translatableText('It is stored here.');
    case 'passed':
      return translatableText('It is passed to {0} here.', log.functionOf(log.rows.frame[next]).name);
    case 'returned':
      return translatableText('{0} returns it here.', callAt(log, row));
    case 'resolved':
      return translatableText('{0} resolves the promise with it here.', callAt(log, row));
    case 'yielded':
      return translatableText('{0} yields it here.', callAt(log, row));
  }
}
