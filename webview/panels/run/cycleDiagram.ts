// Draws the cycle of a deadlock: a box for each party, an arrow to the next one, and one from the last back to the first.

import type { LockCall, Party } from '../../../src/analysis/findings/finding.ts';
import { areLocksNamed, lockNameOf } from '../../../src/analysis/steps/lockNames.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import { type SourceLocation, shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateText } from '../../../src/text/translate.ts';
import { type Child, element } from '../../dom/element.ts';
import { sourceLink } from '../phrases.ts';
import type { StoryActions } from './storyActions.ts';

export const maxParties = 8;

/** It is a list, so that it wraps in a narrow panel and can be read aloud. The styles add the arrows. */
export function cycleDiagram(cycle: readonly Party[], { reveal }: StoryActions): Child {
  if (cycle.length === 0) return null;
  const link = (location: SourceLocation | null): Child => location && sourceLink(location, reveal, shortLocation(location));
  const hasNames = areLocksNamed(cycle.slice(0, maxParties));
  const lockLine = (verb: string, { lock, call, location }: LockCall): HTMLElement => {
    const name = hasNames ? lockNameOf(call) : t('lock {0}', formatCount(lock));
    const chip = element('span', { class: `lock ${lock % 2 === 0 ? 'even' : 'odd'}` }, name);
    return element('p', {}, verb, ' ', chip, ' ', link(location), ' ', element('code', {}, call));
  };
  const items = cycle
    .slice(0, maxParties)
    .map(({ name, activity, holds, wants, location }) =>
      element(
        'li',
        {},
        element('b', {}, translateText(translatableText('{0}', name))),
        ' ',
        activity && element('span', { class: 'dim' }, activity),
        holds && lockLine(t('holds'), holds),
        wants === null ? element('p', {}, t('waits at'), ' ', link(location)) : lockLine(t('wants'), wants),
      ),
    );
  const rest =
    cycle.length > maxParties ? element('li', { class: 'dim' }, t('and {0} more', formatCount(cycle.length - maxParties))) : null;
  return element('ol', { class: 'cycle', 'aria-label': t('Each waits for the next, and the last for the first') }, ...items, rest);
}
