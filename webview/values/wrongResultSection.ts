// The section "Wrong result?" of the run: how to record values, or where to start asking about them.

import type { Overview } from '../../src/protocol/timelineSource.ts';
import { maxSoughtLength, type Symptoms } from '../../src/protocol/values.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import type { ViewContext } from '../panels/viewContext.ts';

/** Null for a run that can't simply be repeated. */
export function recordingOffer({ values, isImported, isSimulated }: Overview, { host: { editor } }: ViewContext): Child {
  if (isImported || (isSimulated && editor === null)) return null;
  const text =
    values === 'none'
      ? t('No values were recorded. Check that the chosen files match code that has run.')
      : t('Record the values of your code, then ask where the wrong one came from.');
  const title = t('Starts the program anew. Values are not recorded under a debugger or after attaching.');
  const action =
    editor === null
      ? t('Use run --variables, or run --deep to include packages.')
      : button({ class: 'outlined', title }, () => editor.recordMore('variables'), t('Record More…'));
  return section(t('Wrong result?'), null, element('p', {}, text), element('p', {}, action));
}

/** @param field - from {@link createValueField}. It outlives the updates of a live trace, and so does its text */
export function symptomSection(symptoms: Symptoms, field: HTMLElement, { asking }: ViewContext): HTMLElement {
  const items = symptoms.map(({ text, item }) =>
    element(
      'li',
      {},
      button({ class: 'link value-link' }, () => asking.ask({ kind: 'item', item }), element('span', {}, text)),
    ),
  );
  return section(
    t('Wrong result?'),
    null,
    element('p', {}, instructionFor(symptoms)),
    items.length === 0 ? null : element('ul', { class: 'symptoms' }, ...items),
    field,
  );
}

function instructionFor(symptoms: Symptoms): string {
  if (symptoms.length === 0) return t('Select a call, then click one of its values to see where it came from.');
  return symptoms[0].item.kind === 'span'
    ? t('Click a failure, or a value of a selected call, to see where the result came from.')
    : t('Click a line of output, or a value of a selected call, to see where it came from.');
}

export function createValueField({ asking }: ViewContext): HTMLElement {
  const label = t('Find where a value first appeared');
  const attributes = { type: 'text', 'data-key': 'sought', maxlength: maxSoughtLength, spellcheck: 'false' };
  const input = element('input', { ...attributes, placeholder: label, 'aria-label': label });
  const find = (): void => (input.value.trim() === '' ? input.focus() : asking.ask({ kind: 'value', text: input.value.trim() }));
  input.addEventListener('keydown', ({ key }) => key === 'Enter' && find());
  return element('div', { class: 'value-field' }, input, button({ class: 'outlined' }, find, t('Find')));
}
