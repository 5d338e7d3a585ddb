// The status of the run: one line for the header, a notice about missing data, and a dialog with both in full.

import type { RunExcerpt } from '../../../src/model/contract/launch.ts';
import { runDuration } from '../../../src/model/trace/excerpt.ts';
import { stoodStillNs } from '../../../src/model/trace/standstills.ts';
import { hasErrors, type RunStory } from '../../../src/protocol/runStory.ts';
import type { Overview } from '../../../src/protocol/timelineSource.ts';
import { countOfKind } from '../../../src/text/countOfKind.ts';
import { describeTrigger } from '../../../src/text/describeTrigger.ts';
import { formatCount, formatDuration, formatInstant } from '../../../src/text/format.ts';
import { withProject } from '../../../src/text/runTitle.ts';
import { t, translateCount } from '../../../src/text/translate.ts';
import { button, type Child, element, replaceChildren } from '../../dom/element.ts';
import { type IconName, icon } from '../../dom/icons.ts';
import { keepNumbersWhole, wholePart } from '../../dom/wholeNumbers.ts';
import type { LiveState } from '../../state/following.ts';
import { showDialog } from '../dialogs.ts';

export interface RunStatus {
  readonly element: HTMLElement;
  readonly notice: HTMLElement;
  show(overview: Overview): void;
  /** @param story - null while the findings are unknown */
  showStory(story: RunStory | null): void;
  /** @param state - null if the trace is not live */
  showRecordingState(state: LiveState | null): void;
}

const maxListedGaps = 100;

export function createRunStatus(project: string): RunStatus {
  let shown: Overview | null = null;
  let story: RunStory | null = null;
  const openDetails = (): void => void (shown !== null && showDialog(t('About this run'), ...details(withVerdict(shown, story))));
  const title = element('h1', { class: 'run-title' });
  const recording = element('span', { class: 'recording', hidden: true });
  const summary = element('span', { class: 'summary' });
  const status = button({ class: 'status', title: t('About this run') }, openDetails, recording, summary);
  const values = element('span', { class: 'holds-values', title: valuesText(), hidden: true }, t('values'));
  const noticeText = element('span', { role: 'status' });
  const notice = button({ class: 'notice', title: t('About this run'), hidden: true }, openDetails, icon('information'), noticeText);
  const showSummary = (): void => {
    if (shown === null) return;
    replaceChildren(summary, ...summaryOf(withVerdict(shown, story), story?.isFinal === true));
    keepNumbersWhole(summary);
  };
  return {
    element: element('div', { class: 'run-status' }, title, values, status),
    notice,
    show(overview) {
      shown = overview;
      title.textContent = withProject(project, overview.title);
      values.hidden = overview.values === undefined;
      title.title = title.textContent;
      showSummary();
      const missing = missingDataTexts(overview);
      const text = missing.length > 1 ? `(1/${formatCount(missing.length)}) ${missing[0]}` : (missing[0] ?? '');
      notice.hidden = text === '';
      notice.dataset['state'] = overview.isPartial ? 'part' : 'incomplete';
      if (noticeText.textContent !== text) noticeText.textContent = text;
    },
    showStory(newest) {
      story = newest;
      showSummary();
    },
    showRecordingState(state) {
      recording.hidden = state === null;
      summary.hidden = state !== null;
      const durationNs = shown?.standstills ? shown.durationNs : undefined;
      replaceChildren(recording, ...(state === null ? [] : recordingText(state, shown?.isSimulated, durationNs)));
      keepNumbersWhole(recording);
    },
  };
}

export function valuesText(): string {
  return t('This trace holds the values of variables, which can be private data.');
}

/** `exit`: how the program has failed, if `ended` has its findings instead. */
type Verdict = Overview & { readonly exit?: string };

/** The overview knows only how the program has exited, and a deadlock can exit with the code 0, or with a code that says nothing. */
function withVerdict(overview: Overview, story: RunStory | null): Verdict {
  const { ended, failed, stopped, isSimulated } = overview;
  if (ended === null || stopped || story === null || !hasErrors(story.findings)) return overview;
  if (isSimulated) return { ...overview, failed: true };
  const failedTests = overview.tally?.failedTests ? describeTests(overview) : null;
  return { ...overview, failed: true, ended: failedTests ?? t('errors found'), ...(failed && { exit: ended }) };
}

/** A narrow header leaves this out. The dialog has it too. */
function minor(text: string): HTMLElement {
  return element('span', { class: 'minor' }, text);
}

/** `isChecked`: whether the findings are known. */
function iconOf({ ended, failed, stopped }: Overview, isChecked: boolean): IconName {
  if (ended === null) return 'information';
  if (failed) return 'error';
  if (stopped) return 'stop';
  return isChecked ? 'check' : 'information';
}

function summaryOf(overview: Verdict, isChecked: boolean): Child[] {
  const unended = overview.trigger === null ? t('end not recorded') : t('saved while the program ran');
  const [firstLine] = (overview.ended ?? (overview.isImported ? t('imported') : unended)).split('\n', 1);
  const exit = overview.exit === undefined ? null : minor(` · ${overview.exit.split('\n', 1)[0]}`);
  const limits = [
    ...(overview.level === 'watch' ? [t('recording level: watch')] : []),
    ...(overview.level === 'mixed' ? [t('only partly in full detail')] : []),
  ];
  const pausedNs = stoodStillNs(overview.standstills ?? [], 0, Infinity);
  const ran = formatDuration(runDuration(overview));
  const duration = pausedNs > 0 ? t('{0}, without {1} of pauses', ran, formatDuration(pausedNs)) : ran;
  const main = limits.length === 0 ? [duration] : [minor(`${duration} · `), element('span', { class: 'limits' }, limits.join(' · '))];
  const tests = describeTests(overview);
  const ofTests = tests === null || tests === firstLine ? [] : [wholePart(tests), ' · '];
  const facts = element('span', { class: 'counts' }, ...ofTests, ...main);
  return [
    icon(iconOf(overview, isChecked)),
    element('span', { class: overview.failed ? 'outcome failed' : 'outcome' }, firstLine, exit),
    // That a run is simulated must be readable in a narrow header, too.
    ...(overview.isSimulated ? [] : [' · ', facts]),
  ];
}

/** Null unless the whole run is loaded, because the counts of a part would be mistaken for those of the run. */
function describeTests({ tally, isPartial, excerpt }: Overview): string | null {
  if (!tally?.tests || !tally.isExact || isPartial || excerpt !== null) return null;
  const { tests, failedTests = 0 } = tally;
  if (failedTests === 0) return translateCount(tests, 'test passed', 'tests passed');
  return t('{0} of {1} failed', formatCount(failedTests), countOfKind('test', tests));
}

function details(overview: Verdict): Child[] {
  const fact = (name: string, value: string): Child[] => [element('dt', {}, name), element('dd', {}, value)];
  const missing = missingDataTexts(overview);
  const pausedNs = stoodStillNs(overview.standstills ?? [], 0, Infinity);
  return [
    element(
      'dl',
      { class: 'run-facts' },
      ...fact(t('Command'), overview.command ?? overview.declared?.command ?? overview.title),
      ...fact(t('Started'), new Date(overview.startedAt).toLocaleString()),
      ...fact(t('Duration'), formatDuration(runDuration(overview))),
      ...(pausedNs > 0 ? fact(t('Paused in the debugger'), t('{0}, not counted in durations', formatDuration(pausedNs))) : []),
      ...(overview.ended === null ? [] : fact(t('Result'), overview.exit ?? overview.ended)),
      ...(overview.trigger === null ? [] : fact(t('Trace'), describeTrigger(overview.trigger))),
      ...fact(t('Loaded'), countsOf(overview).join(' · ')),
    ),
    overview.values === undefined ? null : element('p', {}, valuesText()),
    ...missing.slice(0, maxListedGaps).map((text) => element('p', {}, text)),
    missing.length > maxListedGaps ? element('p', {}, t('and {0} more', formatCount(missing.length - maxListedGaps))) : null,
  ];
}

/**
 * For example `recording 4.2 s · 81,204 events`. The numbers also change while live updates are paused.
 * @param durationNs - replaces that of the change, which includes the stops in a debugger
 */
function recordingText({ live, paused, change }: LiveState, isSimulated = false, durationNs: number = change.durationNs): Child[] {
  const duration = formatDuration(durationNs);
  const events = translateCount(change.events, 'event', 'events');
  const progress = isSimulated ? t('simulated: {0}', duration) : t('recording {0}', duration);
  if (paused && !live) return [t('view frozen · {0}', t('the program has ended'))];
  return [paused ? t('view frozen · {0}', progress) : progress, isSimulated ? null : minor(` · ${events}`)];
}

function countsOf({ counts }: Overview): string[] {
  const texts = [
    ...(counts.machines > 1 ? [translateCount(counts.machines, 'machine', 'machines')] : []),
    ...(counts.processes > 1 ? [translateCount(counts.processes, 'process', 'processes')] : []),
    translateCount(counts.threads, 'thread', 'threads'),
    translateCount(counts.messages, 'message', 'messages'),
    translateCount(counts.events, 'event', 'events'),
  ];
  // Losses are counted in records, which are not the same number as events.
  if (counts.lost > 0) return [...texts, t('some events are lost')];
  return counts.lostAtMost > 0 ? [...texts, t('some events may be lost')] : texts;
}

/** Why the timeline does not show the whole run, one sentence for each reason. */
function missingDataTexts({ isPartial, excerpt, ended, gaps }: Overview): readonly string[] {
  if (isPartial) return [t('Loading the rest of the trace…')];
  return excerpt === null ? gaps : [excerptText(excerpt, ended !== null)].concat(gaps);
}

export function excerptText({ fromNs, toNs, runNs }: RunExcerpt, hasEnded: boolean): string {
  const [from, to] = [fromNs, toNs].map((ns) => formatInstant(ns, toNs - fromNs));
  // While the program runs, earlier parts can't be loaded.
  if (!hasEnded && toNs === runNs) return t('Only the part after {0} of this long run is loaded.', from);
  return t(
    'Only the part from {0} to {1} of this long run is loaded. Other parts are loaded when you go to their time, if the file contains them.',
    from,
    to,
  );
}
