// The section with what is still there: at the end, in a running program, or at the time under the pointer.

import type { LongWait } from '../../../src/analysis/hangs/longWait.ts';
import type { Left } from '../../../src/analysis/left/left.ts';
import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { RunStory } from '../../../src/protocol/runStory.ts';
import { formatCount, formatInstant } from '../../../src/text/format.ts';
import { t, translateText } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { withDurations } from '../../dom/durations.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import type { ViewState } from '../../state/viewState.ts';
import { sourceLink } from '../phrases.ts';
import { leftItems } from './leftList.ts';
import type { StoryActions } from './storyActions.ts';

export function leftSection({ left, waiting, isFinal }: RunStory, pointed: ViewState['pointed'], actions: StoryActions): Child {
  const toggle = button(
    { class: 'link', 'data-key': 'pointer' },
    () => actions.followPointer(pointed === null),
    pointed === null ? t('Show for the time under the pointer') : isFinal ? t('Show for the end') : t('Show for the present'),
  );
  if (pointed !== null) {
    const { atNs, list } = pointed;
    const items = list === null ? [dim(t('Move the pointer over the timeline.'))] : leftItems(list, actions);
    return section(
      list === null ? t('Waiting or open') : t('Waiting or open at {0}', formatInstant(atNs)),
      toggle,
      ...(items.length === 0 ? [dim(t('The recording shows no waiting calls or open resources.'))] : items),
    );
  }
  const isListed = ({ kind, location, hasHolder }: Left): boolean =>
    kind === 'wait' && !hasHolder && waiting.some((each) => each.location?.file === location.file && each.location.line === location.line);
  const entries = left.entries.filter((entry) => !isListed(entry));
  const items = [
    ...waitingItems(waiting, actions),
    ...leftItems({ ...left, entries, count: left.count - left.entries.length + entries.length }, actions),
  ];
  const { findHolders } = actions;
  const title = t('Pauses the program to take a heap snapshot. Only names from the source code are saved.');
  const ask =
    findHolders === null || left.pids.length === 0
      ? null
      : button({ class: 'outlined', 'data-key': 'holders', title }, () => findHolders(left.pids), t('What can end these waits?'));
  return section(
    isFinal ? t('Still waiting or open at the end') : t('Waiting now'),
    toggle,
    ...(items.length === 0 ? [dim(t('The recording shows no waiting calls or open resources.'))] : items),
    ask,
  );
}

function dim(text: string): HTMLElement {
  return element('p', { class: 'dim' }, text);
}

/** The calls and requests of a running program that have waited unusually long. */
function waitingItems(waits: readonly LongWait[], actions: StoryActions): Child[] {
  const [idle, unusual] = [true, false].map((isIdle) =>
    waits.filter(({ mayBeIdle }) => mayBeIdle === isIdle).map((wait) => waitItem(wait, actions)),
  );
  return [...unusual, ...(idle.length === 0 ? [] : [disclosure('idle', t('May be idle: {0}', formatCount(idle.length)), ...idle)])];
}

function waitItem({ message, location, evidence }: LongWait, { select, reveal }: StoryActions): HTMLElement {
  const attributes = { class: 'link text', 'data-key': `waiting ${evidence.kind} ${evidence.index} ${location?.line}` };
  const [text, place] = [translateText(message), location && shortLocation(location)];
  const link = location && sourceLink(location, reveal, place!);
  const selecting = (part: string): Child => button(attributes, () => select(evidence), ...withDurations(part, 'b'));
  const at = place === null ? -1 : text.indexOf(place);
  const parts = at < 0 ? [selecting(text), ' ', link] : [selecting(text.slice(0, at).trimEnd()), ' ', link, text.slice(at + place!.length)];
  return element('p', { class: 'waiting' }, ...parts);
}
