// Content that users unfold, and updates of a page that keep it unfolded.

import { type Child, element, replaceChildren } from './element.ts';

export function disclosure(key: string, title: string, ...content: readonly Child[]): HTMLElement {
  return element('details', { class: 'disclosure' }, element('summary', { 'data-key': key }, title), ...content);
}

/** Loads its content when it is unfolded, and again after each {@link updatePage}. Shows the error if that fails. */
export function lazyDisclosure(key: string, title: string, load: () => Promise<readonly Child[]>): HTMLElement {
  const content = element('div', { 'data-lazy': key, 'data-title': title });
  const details = disclosure(key, title, content);
  const show = (children: readonly Child[]): void => updatePage(content, ...children);
  details.addEventListener('toggle', () => {
    if (details.hasAttribute('open')) load().then(show, (error: unknown) => show([String(error)]));
  });
  return details;
}

/** Replaces the content. Keeps disclosures open, and the focus on the control with the same `data-key`, or else the same text. */
export function updatePage(page: HTMLElement, ...content: readonly Child[]): void {
  const keyOf = (control: Element): string | null => control.getAttribute('data-key') ?? control.textContent;
  const lazyKeyOf = (lazy: Element): string => `${lazy.getAttribute('data-lazy')} ${lazy.getAttribute('data-title')}`;
  const focused = page.querySelector(':focus');
  const open = new Set(Array.from(page.querySelectorAll('[open] > summary'), keyOf));
  const loaded = new Map(Array.from(page.querySelectorAll('[open] > [data-lazy]'), (each) => [lazyKeyOf(each), each]));
  replaceChildren(page, ...content);
  // Under the same title, the previous content stays until the new one has been loaded, so that a live page does not jump.
  for (const lazy of page.querySelectorAll('[data-lazy]')) lazy.append(...(loaded.get(lazyKeyOf(lazy))?.childNodes ?? []));
  for (const summary of page.querySelectorAll('summary')) summary.parentElement?.toggleAttribute('open', open.has(keyOf(summary)));
  if (focused === null) return;
  const controls = [...page.querySelectorAll<HTMLElement>('button, summary, input')];
  controls.find((control) => keyOf(control) === keyOf(focused))?.focus({ preventScroll: true });
}
