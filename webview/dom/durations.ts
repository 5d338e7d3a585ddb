// Keeps a number and its unit of time on one line.

import { element } from './element.ts';

/** @param firstTag - for the first duration */
export function withDurations(text: string, firstTag: 'b' | 'span' = 'span'): readonly (HTMLElement | string)[] {
  const parts = text.split(/(\b\d[\d.,]{0,9} (?:[nµm]?s|min)\b)/);
  return parts.map((part, at) => (at % 2 === 0 ? part : element(at === 1 ? firstTag : 'span', { class: 'duration' }, part)));
}
