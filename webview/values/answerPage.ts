// The page of an answer: the numbered steps by which a value came about, or the history of an object.

import { type SourceLocation, shortLocation } from '../../src/model/trace/sourceLocation.ts';
import type { WhyAnswer, WhyStep, WhyStory } from '../../src/protocol/values.ts';
import { t } from '../../src/text/translate.ts';
import { disclosure } from '../dom/disclosure.ts';
import { button, type Child, element } from '../dom/element.ts';
import { pageHeading } from '../dom/sections.ts';
import { sourceLink } from '../panels/phrases.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import type { AskedQuestion } from '../state/viewState.ts';
import { valueList } from './valueSection.ts';

export interface AnswerContext extends ViewContext {
  readonly numbering: string;
  /** Makes the editor show the values of the call of this row. */
  showInSource(row: number): void;
}

export function answerPage({ question, answer: { title, subjects, steps, limit, note } }: AskedQuestion, context: AnswerContext): Child[] {
  const isTitled = title !== '' && (question.kind === 'history' || question.kind === 'value');
  const heading = isTitled ? pageHeading(title) : pageHeading(t('Where did this value come from?'), title || null);
  if (subjects.length > 1)
    heading.append(element('p', { class: 'follow-one dim' }, t('Follow only one:')), valueList(subjects, context.numbering, context));
  else if (subjects[0]?.isObject) heading.append(askLink('history', subjects[0].row, null, context));
  return [
    heading,
    limit === undefined ? null : limitNote(limit, context),
    steps.length === 0 ? null : element('ol', { class: 'origins' }, ...steps.map((step, at) => stepItem(step, at, context))),
    note === null ? null : element('p', { class: 'dim' }, note),
  ];
}

function limitNote({ text, files, packageName }: NonNullable<WhyAnswer['limit']>, { host: { editor } }: AnswerContext): HTMLElement {
  const label = packageName ? t('Run Again with the Values of {0}', packageName) : t('Run Again with the Values of Fewer Files');
  const action =
    editor === null
      ? element('code', {}, packageName ? `--include node_modules/${packageName}` : files.map((file) => `--variables-in ${file}`).join(' '))
      : button({ class: 'outlined' }, () => editor.runWithVariables({ files, packageName }), label);
  return element('p', { class: 'chain-limit' }, text, ' ', files.length === 0 ? t('Run the program with fewer items.') : action);
}

/** The lanes show the order of these lines. Here, each leads to its source. */
function storyList(
  { title, calls, lines, finding }: WhyStory,
  placeLink: (location: SourceLocation, row: number) => HTMLElement,
): HTMLElement {
  const items = lines.map(({ call, text, source, at }) =>
    element('li', {}, element('b', {}, calls[call]), ` ${text} `, placeLink(source, at.row)),
  );
  return element(
    'div',
    {},
    element('ol', { class: 'related-rows race', 'aria-label': title }, ...items),
    finding === null ? null : element('p', { class: 'dim' }, t('Also a finding: {0}', finding)),
  );
}

function stepItem(step: WhyStep, at: number, context: AnswerContext): HTMLElement {
  const { text, source, from, select, objectRow, story } = step;
  const { asking, links, host } = context;
  const id = `origin-${at}`;
  const action = (label: string, run: () => void): HTMLElement => button({ class: 'link', 'aria-describedby': id }, run, label);
  const placeLink = (location: SourceLocation, row: number): HTMLElement => {
    const reveal = (): void => {
      asking.showStep(at, 'no');
      if (row >= 0) context.showInSource(row);
      links.reveal(location);
    };
    return sourceLink(location, reveal, shortLocation(location));
  };
  const items = step.related.map((each, position) => {
    const why = each.row < 0 ? null : askLink('row', each.row, `${id}-${position}`, context);
    return element('li', {}, element('span', { id: `${id}-${position}` }, each.text), ' ', placeLink(each.source, each.row), ' ', why);
  });
  const list = items.length === 0 ? null : element('ul', { class: 'related-rows' }, ...items);
  const related = story === null ? list : storyList(story, placeLink);
  return element(
    'li',
    {},
    element('span', { class: 'origin-number', 'aria-hidden': 'true' }, String(at + 1)),
    button({ class: 'link text', id, title: t('Show this origin on the timeline') }, () => asking.showStep(at, 'zoom'), text),
    element(
      'div',
      { class: 'origin-actions' },
      placeLink(source, from.row),
      askLink('row', from.row, id, context),
      select && action(t('Select the call'), () => links.select(select)),
      objectRow < 0 ? null : askLink('history', objectRow, id, context),
      host.editor && action(t('Debug from here'), () => host.editor?.debugRecording({ row: from.row, atNs: from.atNs })),
    ),
    at === 0 ? related : related && disclosure(id, t('Related lines'), related),
  );
}

/** @param about - the id of the text that tells screen readers what the link refers to */
function askLink(kind: 'row' | 'history', row: number, about: string | null, { asking, numbering }: AnswerContext): HTMLElement {
  const label = kind === 'row' ? t('Why?') : t('Object history');
  return button({ class: 'link', 'aria-describedby': about }, () => asking.ask({ kind, row, numbering }), label);
}
