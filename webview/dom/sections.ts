// The building blocks of the panel's pages: a heading, sections, key hints and lists with bars.

import { type Child, element } from './element.ts';

/** The title of a page, and a line of facts below it. */
export function pageHeading(title: Child, ...facts: readonly Child[]): HTMLElement {
  const subtitle = facts.some((fact) => fact !== null) ? element('p', { class: 'subtitle' }, ...facts) : null;
  return element('div', { class: 'page-heading' }, element('h2', { class: 'headline' }, title), subtitle);
}

/** @param aside - shown at the right of the title: a total or a {@link keyHint} */
export function section(title: string, aside: Child, ...content: readonly Child[]): HTMLElement {
  const head = element('div', { class: 'section-head' }, element('h3', {}, title), aside === null ? null : element('span', {}, aside));
  return element('section', { class: 'section', 'aria-label': title }, head, ...content);
}

/** A key and what it does: `N next`. */
export function keyHint(key: string, action: string): HTMLElement {
  return element('span', { class: 'key-hint' }, element('kbd', {}, key), ` ${action}`);
}

export interface Bar {
  readonly label: readonly Child[];
  /** The formatted value. */
  readonly value: string;
  /** The length of the bar, from 0 to 1. */
  readonly fraction: number;
  /** Where the bar starts, from 0 to 1. */
  readonly start?: number;
  /** For the rows of a tree, from 0. */
  readonly depth?: number;
  /** A CSS color, such as `var(--tc-hue-0)`. */
  readonly color: string;
}

export function barList(bars: readonly Bar[]): HTMLElement {
  return element('ol', { class: 'bars' }, ...bars.map(barItem));
}

function barItem({ label, value, fraction, start = 0, depth, color }: Bar): HTMLElement {
  const bar = element('span', { class: 'bar' });
  bar.style.width = `${Math.min(1, fraction) * 100}%`;
  bar.style.background = color;
  bar.style.marginLeft = `min(${start * 100}%, 100% - 2px)`;
  const text = element('span', {}, ...label);
  if (depth !== undefined) text.style.paddingLeft = `${depth}em`;
  return element('li', { 'aria-level': depth === undefined ? null : depth + 1 }, text, element('span', { class: 'value' }, value), bar);
}
