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

export function meanwhileSection(meanwhile: RunStory['meanwhile'], actions: StoryActions): Child {
  if (meanwhile === undefined) return null;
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

/** The facts of one finding, for its card. */
export function meanwhileOfFinding(meanwhile: RunStory['meanwhile'], id: string, actions: StoryActions): Child {
  const entry = meanwhile?.find(({ findingId }) => findingId === id);
  if (entry === undefined) return null;
  return element(
    'div',
    { class: 'meanwhile-of-finding' },
    element('strong', {}, t('Meanwhile')),
    ...factParagraphs(entry, 'meanwhile', actions),
  );
}

function failureItem(entry: MeanwhileEntry, key: string, actions: StoryActions): HTMLElement {
  return element('li', {}, element('p', { class: 'dim' }, translateText(entry.failure)), ...factParagraphs(entry, key, actions));
}

function factParagraphs({ facts }: MeanwhileEntry, key: string, { showCalls, reveal }: StoryActions): HTMLElement[] {
  return facts.map(({ message, location, subject }, at) => {
    const text = withDurations(translateText(message), 'b');
    const attributes = { class: 'link text', 'data-key': `${key} ${at}`, title: t('Show the lanes of these calls') };
    const sentence = subject === null ? element('span', {}, ...text) : button(attributes, () => showCalls(subject), ...text);
    return element('p', {}, sentence, ' ', location && sourceLink(location, reveal, shortLocation(location)));
  });
}
