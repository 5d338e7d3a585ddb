// Splits the name in a label, so that the part that tells it from its neighbors is the last to be cut.

import type { Row } from '../../../src/layout/geometry.ts';
import { element } from '../../dom/element.ts';
import { sharedStartOf } from './sharedStart.ts';

/** About the rows that can be in view together with one. */
const reach = 20;

export function shortenName(item: HTMLElement, rows: readonly Row[], at: number): void {
  const { label } = rows[at];
  const neighbors = rows.slice(Math.max(0, at - reach), at + reach).map((row) => row.label);
  const ownerLength = item.querySelector('.owner')?.textContent.length ?? 0;
  const length = Math.max(0, sharedStartOf(label, neighbors) - ownerLength);
  const earlier = item.querySelector('.shared-start');
  if (length === (earlier?.textContent.length ?? 0)) return;

  const rest = item.querySelector('.member > span:last-of-type')!;
  const text = (earlier?.textContent ?? '') + rest.textContent;
  earlier?.remove();
  rest.textContent = text.slice(length);
  if (length > 0) rest.before(element('span', { class: 'shared-start' }, text.slice(0, length)));
}
