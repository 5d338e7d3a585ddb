// Words an anomaly: as one sentence, and as the story of two calls.

import { type TextValue, type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { topLevelName } from '../../../model/userCode.ts';
import { exactNameOf } from '../../activities/exactName.ts';
import type { Finding } from '../../findings/finding.ts';
import { callLabel } from '../../values/callLabels.ts';
import { activityOf, branchesOf, commonCallOf, stackOf, startedAt, startOf } from '../../values/callTree.ts';
import { isUserRow, userRowOf } from '../../values/packages.ts';
import type { Change } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import type { Anomaly, AnomalyType } from '../anomalies/anomaly.ts';
import { counterpartOf, pairOf } from '../anomalies/rivals.ts';
import type { Origin, OriginKind, Story } from '../origin.ts';
import { at, callText, changeText, nameAt, nameOfFrame, related, valueAt, was } from './words.ts';

const traits: Readonly<Record<AnomalyType, readonly [kind: OriginKind, title: TranslatableText]>> = {
  lostUpdate: ['overwritten', translatableText('A lost update')],
  staleCheck: ['late', translatableText('A stale read')],
  overwritten: ['overwritten', translatableText('Overwritten by another call')],
  foreign: ['overwritten', translatableText('Overwritten by another call')],
  interleaved: ['interleaved', translatableText('Written by another call during an await')],
  overtaken: ['overtaken', translatableText('Writes out of order')],
  early: ['late', translatableText('An early read')],
  stale: ['late', translatableText('A stale read')],
  shared: ['shared', translatableText('A value left by an earlier call')],
};

export function wordAnomaly(log: ValueLog, anomaly: Anomaly): Origin {
  const { type, read, other, own, isRecorded, isCertain } = anomaly;
  const [kind, name] = traits[type];
  const title = isRecorded ? name : translatableText('{0}, probably', name);
  const calls = namesOf(log, rowOfOwnCall(log, anomaly), other.row);
  const lines = linesOf(log, anomaly);
  const message = translatableText('{0}: {1}', title, sentenceOf(log, anomaly, calls));
  // The place of the step is that of the write that has done the harm.
  const harmful = type === 'overtaken' || type === 'lostUpdate' || type === 'staleCheck' ? own!.row : other.row;
  const from = isUserRow(log, read.row) ? userRowOf(log, harmful) : harmful;
  const others = lines.filter(({ row }) => row !== from);
  return {
    kind,
    // A call can expect any other order, as with `if (current !== mine) return`.
    message: isCertain ? message : translatableText('{0} This order may be intentional.', message),
    ...(!isCertain && read.of === 'service' && { withoutDoubt: message }),
    from,
    to: type === 'lostUpdate' || type === 'staleCheck' ? other.row : read.row,
    related: others.map(({ call, message, ...place }) => ({ ...place, message: translatableText('{0} {1}', calls[call], message) })),
    story: { title, calls, lines },
  };
}

/** A helper that has only read does not stand for the call that has also written. */
function rowOfOwnCall(log: ValueLog, { type, read, own }: Anomaly): ValueIndex {
  if (own === undefined) return read.row;
  if (type === 'overtaken') return own.row;
  const call = commonCallOf(log, read.row, own.row);
  return stackOf(log, read.row).find((row) => log.rows.frame[row] === call) ?? read.row;
}

function sentenceOf(log: ValueLog, { type, read, other, own, waiting }: Anomaly, [one, another]: Story['calls']): TranslatableText {
  const start =
    read.of === 'service' ? translatableText('{0} was sent at {1}.', callText(log, read.row), at(log, read.row)) : was(log, read.row);
  const done = deedOf(log, another, other);
  const wait = waiting < 0 ? '' : at(log, waiting);
  switch (type) {
    case 'lostUpdate':
      return translatableText('{0} Then {1}, and {2}, computed from the old value.', start, done, deedOf(log, one, own!));
    case 'staleCheck':
      return translatableText('{0} Then {1}, and {2}, after checking the old value.', start, done, deedOf(log, one, own!));
    case 'overwritten':
      return translatableText('{0} First {1}, but then {2}.', start, deedOf(log, one, own!), done);
    case 'foreign':
      return translatableText(
        '{0} {1} used the value that {2} created at {3} instead of its own.',
        start,
        one,
        another,
        at(log, other.row),
      );
    case 'interleaved':
      return translatableText('{0} While {1} waited at {2}, {3}.', start, one, wait, done);
    case 'overtaken':
      return translatableText(
        '{0} First {1}, and then {2}. That call had started earlier, but waited at {3}.',
        start,
        done,
        deedOf(log, one, own!),
        wait,
      );
    case 'early':
      return translatableText('{0} The value was read too early: only afterwards, {1}. It was still waiting at {2}.', start, done, wait);
    case 'stale':
      return translatableText('{0} After that read, and before this call had ended, {1}.', start, done);
    case 'shared':
      return translatableText('{0} Before this call, {1}.', start, done);
  }
}

/** `PUT /orders/13 ran rate = 0.5 at pricing.ts:4` */
function deedOf(log: ValueLog, call: TextValue, change: Change): TranslatableText {
  const deed = translatableText('{0} ran {1} at {2}', call, changeText(log, change), at(log, change.row));
  const caller = userRowOf(log, change.row);
  return caller === change.row ? deed : translatableText('{0}, through the call at {1}', deed, at(log, caller));
}

function linesOf(log: ValueLog, { type, read, other, own, waiting }: Anomaly): Story['lines'] {
  const line = (call: 0 | 1, row: ValueIndex, message: (row: ValueIndex) => TranslatableText): Story['lines'] =>
    row < 0 ? [] : related(log, row, message(row)).map((each) => ({ ...each, call }));
  const writes = (change: Change) => (): TranslatableText =>
    type === 'foreign' ? translatableText('makes {0}', valueAt(log, change.row)) : translatableText('runs {0}', changeText(log, change));
  const waits = (row: ValueIndex): TranslatableText =>
    log.spotOf(row).use === 'awaited' && nameAt(log, row) !== ''
      ? translatableText('waits for {0}', nameAt(log, row))
      : translatableText('waits');
  const reads = (row: ValueIndex): TranslatableText =>
    read.of === 'service'
      ? translatableText('runs {0}', callText(log, row))
      : translatableText('reads {0}', [nameAt(log, row), valueAt(log, row)].filter(Boolean).join(' → '));
  const isOwnWait = waiting >= 0 && waiting !== read.row && log.functionOf(log.rows.frame[waiting]).name !== topLevelName;
  const pair = pairOf(log, other.row, read.row);
  const otherRead = type === 'lostUpdate' && pair !== null ? counterpartOf(log, read.row, other.row, pair.isOwn) : -1;
  const otherStart = type === 'early' && pair !== null ? startOf(log, pair.own) : -1;
  return [
    ...line(0, type === 'overtaken' ? -1 : read.row, reads),
    ...(own === undefined ? [] : line(0, own.row, writes(own))),
    ...line(type === 'early' ? 1 : 0, isOwnWait ? waiting : -1, waits),
    ...line(1, otherStart === waiting ? -1 : otherStart, () => translatableText('is started')),
    ...line(1, otherRead, reads),
    ...line(1, other.row, writes(other)),
  ].sort((a, b) => a.row - b.row);
}

/** By their requests or tests, or else by the outermost calls whose inputs differ. Equal names get the numbers of their turns. */
function namesOf(log: ValueLog, row: ValueIndex, otherRow: ValueIndex): Story['calls'] {
  const rows = [row, otherRow];
  const activities = rows.map((each) => activityOf(log, each));
  const branches = branchesOf(log, row, otherRow).map(({ frames }) => frames.toReversed());
  const labels = branches.map((frames) => frames.map((frame) => callLabel(log, frame)));
  const [one, other] = rows.map((each, side): { readonly name: TextValue; readonly turn: () => number } => {
    const [span, { spans }] = [activities[side], log.trace];
    if (span >= 0 && span !== activities[1 - side])
      return {
        name: exactNameOf(log.trace, span),
        turn: () =>
          Array.from(spans.name).filter((name, at) => name === spans.name[span] && spans.startNs.at(at) <= spans.startNs.at(span)).length,
      };
    // A call that has returned stands for its callbacks only beside another call of its function.
    const others = new Set(branches[1 - side].map((frame) => log.functionOf(frame)));
    const isAtWork = (frame: number): boolean => log.frames.last[frame] >= each || others.has(log.functionOf(frame));
    const named = branches[side]
      .filter(isAtWork)
      .filter((frame) => log.parametersOf(frame).length > 0 && /[\w$]$/.test(log.functionOf(frame).name));
    const frame = named.find((call) => !labels[1 - side].includes(callLabel(log, call))) ?? named[0] ?? log.rows.frame[each];
    const first = log.frames.first[frame];
    return { name: nameOfFrame(log, frame), turn: () => log.rowsOfSpot(log.rows.spot[first]).indexOf(first) + 1 };
  });
  return one.name === other.name ? [`${one.name} #${one.turn()}`, `${other.name} #${other.turn()}`] : [one.name, other.name];
}

/** Values alone can't tell whether an order in a database has done harm. If a race at its lines proves that, its finding comes first. */
export function messageWithProof(log: ValueLog, { message, story, withoutDoubt }: Origin, findings: readonly Finding[]): TranslatableText {
  if (story === undefined || withoutDoubt === undefined) return message;
  const races = findings.filter(({ rule, severity }) => rule === 'read-await-write' && severity !== 'information');
  const proof = findingOfStory(log, story, races);
  return proof === undefined ? message : translatableText('{0} {1}', proof.message, withoutDoubt);
}

/** The most important finding at a line of the story, or at one that has called it within either call. */
export function findingOfStory(log: ValueLog, { lines }: Story, findings: readonly Finding[]): Finding | undefined {
  const places = lines.flatMap(({ row, call }) => {
    const [{ frames }] = branchesOf(log, row, lines.find((each) => each.call !== call)?.row ?? row);
    return [row, ...frames.slice(0, -1).map((frame) => startedAt(log, frame))].map((each) => log.locationOf(each));
  });
  const isOnTheWay = (place: SourceLocation | null): boolean =>
    places.some(({ file, line }) => line === place?.line && file === place.file);
  return findings.find(({ location }) => isOnTheWay(location));
}
