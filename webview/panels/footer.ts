// The footer: the most useful keys, or in their place a notice about missing data.

import { t, translatable } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { type Command, type CommandId, keyLabel } from '../input/commands.ts';

const hints: readonly (readonly [action: string, ...CommandId[]])[] = [
  [translatable('step'), 'previous', 'next'],
  [translatable('zoom'), 'zoomIn', 'zoomOut'],
  [translatable('pan'), 'panLeft', 'panRight'],
  [translatable('follow causes'), 'cause', 'effect'],
  [translatable('measure'), 'measure'],
  [translatable('pin'), 'pin'],
  [translatable('next finding'), 'nextFinding'],
  [translatable('all keys'), 'help'],
];

export function createFooter(commands: readonly Command[], notice: HTMLElement): HTMLElement {
  const items = hints.map(([action, ...ids]) => {
    const keys = commands.filter(({ id }) => ids.includes(id)).flatMap((command) => command.keys.slice(0, 1));
    return element('li', {}, element('kbd', {}, keys.map(keyLabel).join(' ')), t(action));
  });
  return element('footer', { class: 'footer' }, element('ul', { 'aria-label': t('Keyboard shortcuts') }, ...items), notice);
}
