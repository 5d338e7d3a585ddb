// The section Meanwhile: what ran beside each failure. A click on a fact draws the lanes of its calls.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { MeanwhileEntry, RunStory } from '../../../src/protocol/runStory.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateText } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { withDurations } from '../../dom/durations.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import { sourceLink } from '../phrases.ts';
import type { StoryActions } from './storyActions.ts';

/** More would push the rest of the page out of sight. */
const maxUnfolded = 2;

export function meanwhileSection({ meanwhile = [] }: RunStory, actions: StoryActions): Child {
  if (meanwhile.length === 0) return null;
  const items = meanwhile.map((entry, at) => failureItem(entry, `meanwhile ${at}`, actions));
  const list = (part: readonly HTMLElement[]): HTMLElement => element('ul', { class: 'meanwhile' }, ...part);
  const rest = items.slice(maxUnfolded);
  return section(
    t('Meanwhile'),
    null,
    list(items.slice(0, maxUnfolded)),
    rest.length === 0 ? null : disclosure('meanwhile', t('and {0} more', formatCount(rest.length)), list(rest)),
  );
}

function failureItem({ failure, facts }: MeanwhileEntry, key: string, { showCalls, reveal }: StoryActions): HTMLElement {
  const paragraphs = facts.map(({ message, location, subject }, at) => {
    const text = withDurations(translateText(message), 'b');
    const attributes = { class: 'link text', 'data-key': `${key} ${at}`, title: t('Show the lanes of these calls') };
    const sentence = subject === null ? element('span', {}, ...text) : button(attributes, () => showCalls(subject), ...text);
    return element('p', {}, sentence, ' ', location && sourceLink(location, reveal, shortLocation(location)));
  });
  return element('li', {}, element('p', { class: 'dim' }, translateText(failure)), ...paragraphs);
}
