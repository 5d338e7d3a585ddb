// Finds the lines of output that differ between two runs. Unlike their events, lines are compared with their numbers.
//
//     A: start, took 12 ms, total 6        "took 12 ms" and "took 9 ms" differ only in a number, so they are a pair.
//     B: start, took 9 ms, total 6, lost   "lost" has no such partner, and none from the same line of source.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { isUserCall } from '../../model/userCode.ts';
import { testsOf } from '../activities/tests.ts';
import { evidenceOf, type Output, printedOutputOf } from '../steps/printedOutput.ts';
import type { Difference, Place, RunName } from './difference.ts';
import { findRunners } from './identifyThreads.ts';
import { withoutIds } from './identities.ts';
import type { Run } from './step.ts';
import { createMask } from './volatileText.ts';

interface Line {
  readonly text: string;
  /** It can have several lines. */
  readonly output: Output;
  readonly run: Run;
  /** Among the lines of its run, from 1. */
  readonly number: number;
}

/** It has a line of at least one run. */
type Change = Readonly<Partial<Record<RunName, Line>>>;

interface OutputChanges {
  readonly outputs: readonly Difference[];
  /** The lines that differ only in a timestamp, a pid or a port. */
  readonly folded: readonly Difference[];
}

/** In the order of the output, one for all lines that differ only in their numbers. `isComplete`: whether no line is missing. O(output log output). */
export function compareOutputs(a: Run, b: Run, isComplete: boolean): OutputChanges {
  const ofA = outputOf(a);
  const ofB = outputOf(b);
  if (ofA.length === ofB.length && ofA.every(({ text }, at) => text === ofB[at].text)) return { outputs: [], folded: [] };

  const textsOfA = textsOf(ofA);
  const textsOfB = textsOf(ofB);
  if (textsOfA.length === 0 || textsOfB.length === 0) {
    const isFirst = (_text: string, number: number): boolean => number === 1;
    const outputs = isComplete ? describeOnlyOutput([...linesOf(a, ofA, isFirst), ...linesOf(b, ofB, isFirst)]) : [];
    return { outputs, folded: [] };
  }

  const uneven = findUnevenTexts(textsOfA, textsOfB);
  if (uneven.size === 0) {
    const first = textsOfA.findIndex((text, at) => text !== textsOfB[at]) + 1;
    const isFirst = (_text: string, number: number): boolean => number === first;
    return { outputs: describeOtherOrder(linesOf(a, ofA, isFirst)[0], linesOf(b, ofB, isFirst)[0]), folded: [] };
  }

  const inA = linesOf(a, ofA, (text) => uneven.has(text));
  const inB = linesOf(b, ofB, (text) => uneven.has(text));
  const unequal = pairBy(({ text }) => text, [...inA, ...inB]).unpaired;
  const masks = { A: createMask(a.trace), B: createMask(b.trace) };
  const byMask = pairBy(({ run, text, output }) => masks[run.name](text, output.atNs), unequal);
  const byWords = pairBy(({ text }) => withoutIds(text), byMask.unpaired);
  const bySource = pairBy(({ run, output }) => run.sites[output.source] || run.name, byWords.unpaired);
  const single = isComplete ? bySource.unpaired.map((line): Change => ({ [line.run.name]: line })) : [];

  const texts = { A: new Set(inA.map(({ text }) => text)), B: new Set(inB.map(({ text }) => text)) };
  return { outputs: describeAlike([...byWords.pairs, ...bySource.pairs, ...single], texts), folded: describeAlike(byMask.pairs, texts) };
}

function describeAlike(changes: readonly Change[], texts: Readonly<Record<RunName, ReadonlySet<string>>>): readonly Difference[] {
  const inOrder = changes.toSorted((one, other) => numberOf(one) - numberOf(other));
  const groups = Map.groupBy(inOrder, ({ A, B }) => JSON.stringify([A, B].map((line) => line && withoutIds(line.text))));
  return Array.from(groups.values(), (alike) => differenceOf(alike[0], describeChange(alike[0], texts), alike.length));
}

/** Without the report of a test runner, which has other durations in each run. In a thread with tests, it writes that to a stream. */
function outputOf({ trace }: Run): readonly Output[] {
  const runners = findRunners(trace);
  const withTests = new Set(testsOf(trace).map((test) => trace.spans.thread[test]));
  const isReport = ({ thread, form, task }: Output): boolean =>
    runners.has(thread) || (withTests.has(thread) && form !== 'console' && !isUserCall(trace, task));
  return printedOutputOf(trace).filter((output) => !isReport(output));
}

function textsOf(outputs: readonly Output[]): readonly string[] {
  const texts: string[] = [];
  for (const { text } of outputs)
    if (!text.includes('\n')) texts.push(text);
    else for (const line of text.split('\n')) texts.push(line);
  return texts;
}

/** The texts that one run has printed more often than the other. Equal lines at the same distance from the start or the end are not counted. */
function findUnevenTexts(ofA: readonly string[], ofB: readonly string[]): ReadonlySet<string> {
  let endOfA = ofA.length;
  let endOfB = ofB.length;
  while (endOfA > 0 && endOfB > 0 && ofA[endOfA - 1] === ofB[endOfB - 1]) {
    endOfA--;
    endOfB--;
  }
  const surplus = new Map<string, number>();
  const count = (text: string, change: number): void => {
    const sum = (surplus.get(text) ?? 0) + change;
    if (sum === 0) surplus.delete(text);
    else surplus.set(text, sum);
  };
  for (let at = 0; at < Math.max(endOfA, endOfB); at++) {
    if (at < endOfA && at < endOfB && ofA[at] === ofB[at]) continue;
    if (at < endOfA) count(ofA[at], 1);
    if (at < endOfB) count(ofB[at], -1);
  }
  return new Set(surplus.keys());
}

/** A run can print millions of lines, so only the wanted ones become objects. */
function linesOf(run: Run, outputs: readonly Output[], isWanted: (text: string, number: number) => boolean): readonly Line[] {
  const lines: Line[] = [];
  let number = 0;
  for (const output of outputs)
    for (const text of output.text.includes('\n') ? output.text.split('\n') : [output.text])
      if (isWanted(text, ++number)) lines.push({ text, output, run, number });
  return lines;
}

/** Pairs the n-th line of A that has a key with the n-th such line of B. */
function pairBy(keyOf: (line: Line) => unknown, lines: readonly Line[]): { pairs: readonly Change[]; unpaired: readonly Line[] } {
  const pairs: Change[] = [];
  const paired = new Set<Line>();
  for (const alike of Map.groupBy(lines, keyOf).values()) {
    const { A: ofA = [], B: ofB = [] } = Object.groupBy(alike, ({ run }) => run.name);
    for (let at = 0; at < Math.min(ofA.length, ofB.length); at++) {
      pairs.push({ A: ofA[at], B: ofB[at] });
      paired.add(ofA[at]).add(ofB[at]);
    }
  }
  return { pairs, unpaired: lines.filter((line) => !paired.has(line)) };
}

function numberOf({ A, B }: Change): number {
  return (A ?? B)!.number;
}

function describeChange({ A, B }: Change, texts: Readonly<Record<RunName, ReadonlySet<string>>>): TranslatableText {
  if (A !== undefined && B !== undefined) return translatableText('A printed "{0}", and B printed "{1}".', A.text, B.text);
  const { run, text } = (A ?? B)!;
  const other = otherThan(run);
  return texts[other].has(text)
    ? translatableText('{0} printed "{1}" more often than {2}.', run.name, text, other)
    : translatableText('Only {0} printed "{1}".', run.name, text);
}

/** A trace does not say whether it was recorded without output. */
function describeOnlyOutput(lines: readonly Line[]): readonly Difference[] {
  if (lines.length === 0) return [];
  const { run, text } = lines[0];
  const message = translatableText('{0} printed "{1}". {2} has no recorded output.', run.name, text, otherThan(run));
  return [differenceOf({ [run.name]: lines[0] }, message, 1)];
}

function describeOtherOrder(A: Line | undefined, B: Line | undefined): readonly Difference[] {
  if (A === undefined || B === undefined) return [];
  const values = [{ count: A.number }, A.text, B.text];
  return [
    differenceOf({ A, B }, translatableText('The same lines came in another order: line {0} is "{1}" in A, and "{2}" in B.', ...values), 1),
  ];
}

function otherThan({ name }: Run): RunName {
  return name === 'A' ? 'B' : 'A';
}

function differenceOf({ A, B }: Change, message: TranslatableText, count: number): Difference {
  const places = [A, B].filter((line) => line !== undefined).map(placeOf);
  return { kind: 'output', message, count, places, lines: { A: A?.text ?? null, B: B?.text ?? null } };
}

function placeOf({ run, text, output }: Line): Place {
  return {
    run: run.name,
    message: translatableText('"{0}" was printed', text),
    location: sourceLocation(run.trace, output.source),
    evidence: evidenceOf(output),
  };
}
