// Lists the outcomes of a search, each in one line.

import { type Ending, type ExplorationReport, isAllOrdersReport, type Outcome } from '../model/schedule/report.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import type { Line, Paragraph } from './reportLines.ts';

/** The outcomes of all orders are the answer. Those of another search are only a sample beside its verdict. */
const maxOutcomes = { ofAllOrders: 30, ofSample: 8 };
/** Of the output of one outcome. */
const maxCharacters = 300;
/** About one line of the side bar. */
const maxShortOutput = 40;

const endingTexts: Readonly<Record<Ending, () => string>> = {
  passed: () => t('passes'),
  failed: () => t('fails'),
  deadlock: () => t('deadlocks'),
  stuck: () => t('leaves calls that never settle'),
  livelock: () => t('polls forever'),
  waiting: () => t('ends with calls waiting'),
  timeout: () => t('does not end'),
};

/** Empty if the verdict says all: a search with delays or faults has seen one outcome, which has printed nothing. */
export function outcomeLines(report: ExplorationReport): Paragraph {
  const { outcomes = [], isOutputVarying } = report;
  const isSample = !isAllOrdersReport(report);
  if (isOutputVarying)
    return [
      {
        text: t(
          'The output differs in nearly every run, so it is not listed. Typical causes are timestamps, ids, and many concurrent calls that print.',
        ),
      },
    ];
  if (outcomes.length === 0 || (isSample && outcomes.length === 1 && outcomes[0]!.output.length === 0)) return [];

  const outputs = withoutSharedLines(outcomes.map(({ output }) => output));
  const listed = outcomes.slice(0, isSample ? maxOutcomes.ofSample : maxOutcomes.ofAllOrders);
  const hasLongOutput = listed.some((_, at) => outputs[at]!.length > maxShortOutput);
  const items = listed.map((outcome, at) => describeOutcome(outcome, outputs[at]!, at, hasLongOutput));
  const left = outcomes.length - items.length;
  const rest = left === 0 ? [] : [{ text: t('{0} more are not listed.', formatCount(left)) }];
  const isComplete = !isSample && report.isComplete;
  return [{ text: isComplete ? t('Outcomes:') : t('Outcomes that were seen:'), emphasis: 'heading' }, ...items, ...rest];
}

function describeOutcome({ ending, error, isErrorVarying, otherOutputs }: Outcome, output: string, at: number, hasParts: boolean): Line {
  const shown = output.length > maxCharacters ? `${output.slice(0, maxCharacters)}…` : output;
  const printed = shown === '' ? t('prints nothing') : t('prints {0}', shown);
  const end = ending === 'failed' && error !== null ? `${endingTexts.failed()}: ${error}` : endingTexts[ending]();
  const notes = [
    ...(isErrorVarying ? [t('(the message varies between runs with the same order)')] : []),
    ...(otherOutputs ? [t('(other outputs with this ending: {0})', formatCount(otherOutputs))] : []),
  ];
  const varies = notes.map((note) => ` ${note}`).join('');
  return {
    text: `${at + 1}. ${t('{0}, and {1}', printed, end)}${varies}`,
    kind: 'outcome',
    outcomeIndex: at,
    ...(hasParts && { parts: { ending: `${at + 1}. ${end}${varies}`, output: printed } }),
  };
}

/** Each output as one text. If some are too long, the lines with which all of them start and end are left out. */
function withoutSharedLines(outputs: readonly (readonly string[])[]): readonly string[] {
  const join = (lines: readonly string[]): string => lines.map((line) => `“${line}”`).join(' ');
  if (outputs.length === 1 || outputs.every((lines) => join(lines).length <= maxCharacters)) return outputs.map(join);

  const start = countSharedStart(outputs);
  const rests = outputs.map((lines) => lines.slice(start));
  const end = countSharedStart(rests.map((lines) => lines.toReversed()));
  return rests.map((lines) =>
    [start > 0 ? '…' : '', join(lines.slice(0, lines.length - end)), end > 0 ? '…' : ''].filter(Boolean).join(' '),
  );
}

function countSharedStart([first = [], ...others]: readonly (readonly string[])[]): number {
  const differing = first.findIndex((line, at) => others.some((lines) => lines[at] !== line));
  return differing < 0 ? first.length : differing;
}
