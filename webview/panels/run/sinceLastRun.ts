// The line that says which findings and times have changed since the last run, with a link to the comparison.

import { t } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';

interface SinceLastRun {
  readonly element: HTMLElement;
  /** Null hides the line. */
  show(text: string | null): void;
}

export function createSinceLastRun(compare: () => void): SinceLastRun {
  const changes = element('span', { role: 'status' });
  const link = button({ class: 'link' }, compare);
  const line = element('p', { class: 'since-last-run', hidden: true }, changes, ' ', link);
  return {
    element: line,
    show(text) {
      line.hidden = text === null;
      if (changes.textContent === text) return;
      changes.textContent = text;
      link.textContent = t('Compare the two runs');
    },
  };
}
