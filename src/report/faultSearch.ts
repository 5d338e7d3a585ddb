// The report of a search for faults.

import type { FailureKind, FaultKind } from '../model/kinds/faultKinds.ts';
import type { FaultsReport, FoundFailure, StorySentence, TriedFaults } from '../model/schedule/report.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translatable, translateCount, translateText } from '../text/translate.ts';
import { outcomeLines } from './outcomeLines.ts';
import { doubtLines, type Line, type Paragraph } from './reportLines.ts';
import { canceledLine, noFailureLine } from './scheduleSearch.ts';

const maxListed = 12;
const faultNames: Readonly<Record<FaultKind, string>> = {
  delay: translatable('delays'),
  lose: translatable('lost datagrams'),
  repeat: translatable('repeated datagrams'),
  reset: translatable('reset connections'),
  split: translatable('split messages'),
  partition: translatable('partitions'),
  pause: translatable('pauses of nodes'),
  crash: translatable('crashes'),
  power: translatable('power cuts'),
  kill: translatable('killed nodes'),
};
const failureNames: Readonly<Record<FailureKind, { readonly found: string; readonly checked: string }>> = {
  invariant: { found: 'a violated invariant', checked: translatable('Invariants') },
  error: { found: 'an uncaught error', checked: translatable('uncaught errors') },
  exit: { found: 'a command that fails', checked: translatable('exit codes') },
  hang: { found: 'a run that does not finish', checked: translatable('that the program finishes') },
};

export function faultSearchReport(report: FaultsReport): readonly Paragraph[] {
  const verdict = verdictOfFaults(report);
  const outcomes = outcomeLines(report);
  return outcomes.length === 0 ? verdict : [...verdict, outcomes];
}

function verdictOfFaults(report: FaultsReport): readonly Paragraph[] {
  const { tried } = report;
  const runs = translateCount(report.runs, 'run', 'runs');
  const duration = formatDuration(report.durationMs * 1e6);
  const doubts = doubtLines(tried.doubts);
  if (report.kind === 'failure') return failureParagraphs(report.failure, runs, duration, tried);
  if (report.runs === 0) return [[canceledLine(duration), ...doubts]];
  const effort = t('{0} of simulated time in {1}', formatDuration(tried.simulatedMs * 1e6), duration);
  const narrow = checksResults(tried) ? [] : [withoutChecksLine()];
  return [
    [...narrow, noFailureLine(report, [...narrow, ...doubts], runs, effort), ...doubts, ...triedLines(tried)],
    report.kind === 'noFailure' && report.error !== null
      ? [
          { text: t('{0} of them failed, but not again with the same faults:', formatCount(report.unconfirmed)) },
          { text: report.error, kind: 'error' },
        ]
      : [],
    [
      ...uncheckedLines(tried),
      ...limitLines(tried),
      { text: t('The search tries only some combinations of faults, so it does not prove that the program is correct.') },
    ],
  ];
}

/** Whether a wrong result could have been a failure. */
export function checksResults({ invariants, hasTests = false }: TriedFaults): boolean {
  return invariants.length > 0 || hasTests;
}

function withoutChecksLine(): Line {
  return { text: t('The search looked only for crashes and hangs, because it checked no invariant and no test.'), emphasis: 'heading' };
}

export function storyLines(sentences: readonly StorySentence[]): Paragraph {
  return sentences.map(({ text, places }, storyIndex) => ({
    text: translateText(text),
    kind: 'step',
    place: places.at(-1) ?? null,
    namesPlace: true,
    storyIndex,
  }));
}

function failureParagraphs(failure: FoundFailure, runs: string, duration: string, tried: TriedFaults): readonly Paragraph[] {
  const { kind, faults, sentences, isShrunk } = failure.cluster!;
  const effort = t('seed {0}, {1}', String(failure.seed), duration);
  const text = `Found ${failureNames[kind].found} in ${runs} (${effort}).`;
  const mayHideViolation = kind !== 'invariant' && tried.invariants.length > 0;
  return [
    [
      { text, editorText: t('Found a failure in {0} ({1}).', runs, effort), emphasis: 'bad' },
      { text: failure.error, kind: 'error' },
      ...doubtLines(tried.doubts),
    ],
    [{ ...storyHeading(faults.length, isShrunk, kind === 'invariant'), emphasis: 'heading' }, ...storyLines(sentences)],
    [
      ...limitLines(tried),
      { text: mayHideViolation ? 'To search only for violated invariants, add --fail-on invariant.' : '', editorText: '' },
    ],
  ];
}

/** `hasChanges`: whether changes of state stand between the faults. */
function storyHeading(faults: number, isShrunk: boolean, hasChanges: boolean): Line {
  if (faults === 0) return { text: t('It fails without any injected fault:') };
  if (!isShrunk) return { text: t('The search was canceled before it knew which of these faults are needed:') };
  const editorText = t('These events lead to the failure. Each fault is needed to cause it:');
  if (hasChanges)
    return { text: `These events lead to it. It needs ${faults === 1 ? 'the fault' : `the ${faults} faults`} among them:`, editorText };
  return { text: `It needs ${faults === 1 ? 'this fault' : `each of these ${faults} faults`}:`, editorText };
}

function triedLines({ nodes, messages, notApplied, faults, invariants, failOn }: TriedFaults): Paragraph {
  const counts = Object.entries(faults).map(([kind, count]) => ({ kind: kind as FaultKind, count: formatCount(count) }));
  const checked = [...invariants.map((name) => `"${name}"`), ...failOn.map((kind) => t(failureNames[kind].checked))];
  const lines: Paragraph = [
    { text: t('Nodes: {0}', listOf(nodes)) },
    { text: notApplied ? t('Messages that a fault can affect: {0}', listOf(messages)) : t('Messages: {0}', listOf(messages)) },
    {
      text: `Faults: ${counts.map(({ kind, count }) => `${kind} ${count}`).join(', ')}`,
      editorText: t('Faults: {0}', listOf(counts.map(({ kind, count }) => t('{0} ({1})', t(faultNames[kind]), count)))),
    },
    { text: t('Checked: {0}', checked.join(', ') || t('nothing')) },
  ];
  return lines.map((line) => ({ ...line, kind: 'item' }));
}

/** What would not have counted as a failure. */
function uncheckedLines({ invariants, cutOffAfterMs }: TriedFaults): Paragraph {
  const withoutInvariant = {
    text: "No invariant was checked. Add one, such as --expect 'at most one role=leader per term'.",
    editorText: t('No invariant was checked. Choose one when you search again.'),
  };
  const cutOff = translatable(
    'Without faults, the program was still running after {0} (--duration), so the search did not check that it finishes.',
  );
  return [
    ...(invariants.length === 0 ? [withoutInvariant] : []),
    ...(cutOffAfterMs === null ? [] : [{ text: t(cutOff, formatDuration(cutOffAfterMs * 1e6)) }]),
  ];
}

/** What the simulation could not do. */
function limitLines({ refused, notApplied = [] }: TriedFaults): Paragraph {
  return [
    ...(refused.length === 0 ? [] : [{ text: t('No node listens at {0}, so connections to that address were refused.', listOf(refused)) }]),
    ...(notApplied.length === 0 ? [] : [{ text: t('These faults could not apply:') }]),
    ...notApplied.map((text): Line => ({ text, kind: 'item' })),
  ];
}

function listOf(names: readonly string[]): string {
  const listed = names.slice(0, maxListed).join(', ') || t('none');
  return names.length > maxListed ? t('{0} and {1} more', listed, formatCount(names.length - maxListed)) : listed;
}
