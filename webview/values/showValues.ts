// Keeps the values up to date: on the pages of the run, of the selection and of an answer, and in the editor.

import type { CallValues, ValueSubject } from '../../src/protocol/values.ts';
import { t } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { replaceChildren } from '../dom/element.ts';
import { type AskedQuestion, shownAnswer } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { answerPage } from './answerPage.ts';
import { valueSection } from './valueSection.ts';
import { createValueField, recordingOffer, symptomSection } from './wrongResultSection.ts';

type LoadValues = (subject: ValueSubject | null) => void;

export function showValues(parts: ViewParts): void {
  const { context, trace, live } = parts;
  const [load, showRun] = [createValueLoader(parts), createRunSection(parts)];
  context.store.subscribe((now, before) => {
    if (now.story !== before.story) showRun().catch(context.onError);
    const [asked, earlier] = [shownAnswer(now), shownAnswer(before)];
    if (asked !== null && asked !== earlier) showAnswer(parts, asked, earlier, load);
    if (asked !== null || trace.overview.values !== 'recorded') return;
    if (now.selection !== before.selection) load(null);
    // A live trace replaces the details many times a second, and the story only every two.
    const isDue = now.story !== before.story || earlier !== null || (now.detail !== before.detail && !live.updates?.isUpdating);
    if (isDue) load(now.selection && { kind: 'item', item: now.selection });
  });
}

function createValueLoader({ context, panels }: ViewParts): LoadValues {
  const container = panels.side.values.selection;
  let [requests, shown] = [0, ''];
  const show = (subject: ValueSubject | null, values: CallValues | null): void => {
    const content = JSON.stringify([subject, values]);
    if (content === shown) return;
    shown = content;
    updatePage(container, subject?.kind === 'item' && values !== null ? valueSection(values, context) : null);
    context.host.editor?.showValues(values);
  };
  return (subject) => {
    const request = ++requests;
    if (subject === null) show(null, null);
    else context.source.callValues(subject).then((values) => request === requests && show(subject, values), context.onError);
  };
}

function createRunSection({ context, panels, trace }: ViewParts): () => Promise<void> {
  const container = panels.side.values.run;
  const field = createValueField(context);
  return async () => {
    const hasValues = trace.overview.values === 'recorded';
    const content = hasValues ? await context.source.symptoms() : null;
    afterPress(container, () => {
      const hadFocus = field.matches(':focus-within');
      updatePage(container, content === null ? recordingOffer(trace.overview, context) : symptomSection(content, field, context));
      if (hadFocus) field.querySelector('input')?.focus({ preventScroll: true });
    });
  };
}

function showAnswer({ context, panels, trace }: ViewParts, asked: AskedQuestion, earlier: AskedQuestion | null, load: LoadValues): void {
  const { element: panel, pages } = panels.side;
  const { numbering, title, steps, note, subjects } = asked.answer;
  const showInSource = (row: number | undefined): void => load(row === undefined ? null : { kind: 'row', row, numbering });
  const isNew = asked.answer !== earlier?.answer;
  if (isNew) {
    const hadFocus = panel.contains(document.activeElement);
    const offer = trace.overview.values === 'recorded' ? null : recordingOffer(trace.overview, context);
    replaceChildren(pages.answer, ...answerPage(asked, { ...context, numbering, showInSource }), offer);
    panels.side.bar.open();
    panel.scrollTop = 0;
    if (hadFocus) panel.focus({ preventScroll: true });
  }
  const items = pages.answer.querySelectorAll('.origins > li');
  for (const [at, item] of items.entries()) item.ariaCurrent = at === asked.step ? 'step' : null;
  if (!isNew) items[asked.step]?.scrollIntoView({ block: 'nearest' });
  const step = steps.at(asked.step);
  showInSource((isNew ? subjects.at(0)?.row : undefined) ?? step?.from.row);
  const text = step === undefined ? note : `${t('{0} of {1}', String(asked.step + 1), String(steps.length))}: ${step.text}`;
  context.announcer.announce([isNew && title, text].filter(Boolean).join('. '));
}
