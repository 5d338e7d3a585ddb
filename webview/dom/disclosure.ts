// Content that users unfold, and updates of a page that keep it unfolded.

import { type Child, element, replaceChildren } from './element.ts';

export function disclosure(key: string, title: string, ...content: readonly Child[]): HTMLElement {
  return element('details', { class: 'disclosure' }, element('summary', { 'data-key': key }, title), ...content);
}

/** Replaces the content. Keeps disclosures open, and the focus on the control with the same `data-key`, or else the same text. */
export function updatePage(page: HTMLElement, ...content: readonly Child[]): void {
  const keyOf = (control: Element): string | null => control.getAttribute('data-key') ?? control.textContent;
  const focused = page.querySelector(':focus');
  const open = new Set(Array.from(page.querySelectorAll('[open] > summary'), keyOf));
  replaceChildren(page, ...content);
  for (const summary of page.querySelectorAll('summary')) summary.parentElement?.toggleAttribute('open', open.has(keyOf(summary)));
  if (focused === null) return;
  const controls = [...page.querySelectorAll<HTMLElement>('button, summary, input')];
  controls.find((control) => keyOf(control) === keyOf(focused))?.focus({ preventScroll: true });
}
