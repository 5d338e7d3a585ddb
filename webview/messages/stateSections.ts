// The sections of the side pane about states: their changes, and the values to tick for the next run.

import { type LikelyValue, optionsFor } from '../../src/model/trace/likelyValues.ts';
import type { StateChange, StateNotes } from '../../src/protocol/stateNotes.ts';
import { formatCount, formatInstant } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element, replaceChildren } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import type { StoryActions } from '../panels/run/storyActions.ts';
import type { DiagramControl } from './diagramControl.ts';
import { withWholeOptions } from './wholeOptions.ts';

/** By option and name: what the user has ticked or cleared. The pane is built again for each selection. */
const ticks = new Map<string, boolean>();
const keyOf = ({ option, name }: LikelyValue): string => `${option} ${name}`;
const isTicked = (value: LikelyValue): boolean => ticks.get(keyOf(value)) ?? value.isLikely;

export function changeSection({ stateChanges, stateChangeCount }: StateNotes, control: DiagramControl): Child {
  const item = ({ point, timeNs, node, from, to }: StateChange, at: number): HTMLElement => {
    const select = (): void => void control.select({ kind: 'point', point, move: 'stay' });
    const link = button({ class: 'link', 'data-key': `change ${at}` }, select, `${node}: ${from} → ${to}`);
    return element('li', {}, link, element('span', { class: 'dim' }, formatInstant(timeNs)));
  };
  if (stateChanges.length === 0) return null;
  const total = formatCount(stateChangeCount);
  const count = stateChanges.length < stateChangeCount ? t('{0} of {1}', formatCount(stateChanges.length), total) : total;
  return section(t('Changes of state'), count, element('ol', { class: 'milestones state-changes' }, ...stateChanges.map(item)));
}

/** An editor runs the program again. An exported page shows the options for that. */
export function offerSection({ likelyValues }: StateNotes, { recordValues, copy }: StoryActions): Child {
  const offered = likelyValues.filter(({ isBand }) => !isBand);
  if (offered.length === 0) return null;
  const next = element('p', { class: 'next-run' });
  const showNext = (): void => {
    const options = optionsFor(likelyValues.filter(isTicked)).join(' ');
    const link = (text: string, act: () => void): HTMLElement => button({ class: 'link', 'data-key': 'next run' }, act, text);
    if (options === '') replaceChildren(next);
    else if (recordValues !== undefined)
      replaceChildren(
        next,
        link(t('Record More…'), () => recordValues(options)),
      );
    else
      replaceChildren(
        next,
        element('code', {}, ...withWholeOptions(options)),
        ' ',
        link(t('Copy'), () => copy(options)),
      );
  };
  const item = (value: LikelyValue): HTMLElement => {
    const box = element('input', { type: 'checkbox', checked: isTicked(value), 'data-key': keyOf(value) });
    box.addEventListener('change', () => {
      ticks.set(keyOf(value), box.checked);
      showNext();
    });
    const place = element('span', { class: 'dim' }, value.option === 'node-state' ? t('on the rows') : t('on the arrows'));
    return element('li', {}, element('label', {}, box, element('span', { class: 'name' }, value.name), ' ', place));
  };
  showNext();
  return section(t('Show in the next run'), null, element('ul', { class: 'message-names' }, ...offered.map(item)), next);
}
