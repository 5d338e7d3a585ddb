// The report of `explore --retry`, as lines.

import { type JobVerdict, type PlacedSentence, type RetryReport, uncheckedJobs } from '../model/schedule/retryReport.ts';
import { formatCount } from '../text/format.ts';
import { t, translateText } from '../text/translate.ts';
import { realActionLines, refusalParagraphs } from './guardedRuns.ts';
import { type Line, type Paragraph, unsavedLine } from './reportLines.ts';

/** `linesAfter`: gives the lines that follow the story of an unsafe job. */
export function retryParagraphs(report: RetryReport, linesAfter: (job: JobVerdict) => Paragraph = () => []): readonly Paragraph[] {
  const { jobs, undisturbedFailure, unsaved } = report;
  const withVerdict = (verdict: JobVerdict['verdict']): readonly JobVerdict[] => jobs.filter((job) => job.verdict === verdict);
  return [
    [headlineOf(report)],
    (undisturbedFailure?.output ?? '').split('\n').map((text): Line => ({ text, kind: 'error' })),
    ...withVerdict('unsafe').map((job) => [...unsafeLines(job), ...linesAfter(job)]),
    ...withVerdict('no failure').map((job) => [...passedLines(job), ...undisturbedLines(job)]),
    withVerdict('no failure').length === 0 ? [] : [{ text: describeUnseenEffects() }],
    ...Array.from(Map.groupBy(withVerdict('not checked'), ({ reasonCode }) => reasonCode).values(), uncheckedLines),
    report.missing.map((text) => ({ text })),
    ...refusalParagraphs(report),
    [...realActionLines(report, t('The repeated writes are not undone.')), ...(unsaved === undefined ? [] : [unsavedLine(unsaved)])],
  ];
}

function headlineOf({ jobs, runs, undisturbedFailure }: RetryReport): Line {
  if (undisturbedFailure !== undefined)
    return {
      text: t('No job was checked, because the command fails without an injection ({0}).', undisturbedFailure.ending),
      emphasis: 'bad',
    };
  if (jobs.length === 0)
    return {
      text: t('No job was checked, because none was recorded. The command must run its worker, with a supported library.'),
      emphasis: 'bad',
    };

  const countOf = (verdict: JobVerdict['verdict']): number => jobs.filter((job) => job.verdict === verdict).length;
  const counts = [countOf('unsafe'), countOf('no failure'), countOf('not checked'), runs].map(formatCount);
  const summary = t('Kinds of jobs: {0} unsafe, {1} with no failure, {2} not checked. Runs: {3}.', ...counts);
  if (countOf('unsafe') > 0) return { text: `${t('Found a job that is unsafe to run twice.')} ${summary}`, emphasis: 'bad' };
  if (countOf('no failure') === 0) return { text: `${t('No job was checked.')} ${summary}`, emphasis: 'bad' };
  if (countOf('not checked') > 0) return { text: `${t('No failure in the checked jobs.')} ${summary}`, emphasis: 'heading' };
  return { text: `${t('No failure when the jobs ran again.')} ${summary}`, emphasis: 'good' };
}

function unsafeLines({ name, story }: JobVerdict): Paragraph {
  return [{ text: t('{0} is unsafe:', name), emphasis: 'heading' }, ...story.map((sentence) => lineOf(sentence, 'step'))];
}

function passedLines({ name, repeats, injections = 0 }: JobVerdict): Paragraph {
  const result =
    injections === 1
      ? t('{0} had no failure after 1 injection.', name)
      : t('{0} had no failure after {1} injections.', name, formatCount(injections));
  if (repeats.length === 0) return [{ text: result }];
  const text = `${result} ${t('These effects took place twice, which only your assertions can judge:')}`;
  return [{ text }, ...repeats.map((sentence) => lineOf(sentence, 'item'))];
}

function describeUnseenEffects(): string {
  return t('The search misses an effect that looks like a read, such as a stored function with the name of a built-in one.');
}

function undisturbedLines({ undisturbed = [] }: JobVerdict): Paragraph {
  if (undisturbed.length === 0) return [];
  return [{ text: t('The search could not end an attempt after these effects:') }, ...undisturbed.map((each) => lineOf(each, 'item'))];
}

function uncheckedLines(jobs: readonly JobVerdict[]): Paragraph {
  const items = jobs.map(({ name, story: [failure] }) =>
    lineOf(failure === undefined ? { message: name, place: null } : { ...failure, message: `${name}: ${failure.message}` }, 'item'),
  );
  return [{ text: t('Not checked. {0}', translateText(uncheckedJobs[jobs[0].reasonCode!])) }, ...items];
}

function lineOf({ message, place }: PlacedSentence, kind: 'step' | 'item'): Line {
  return { text: message, place, kind };
}
