// The sections that the pages of the run and of a time range share: findings, where the time went, and who talked to whom.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { ActionTotal, RangeStory, TimeSpent } from '../../../src/protocol/runStory.ts';
import { withOffCpu } from '../../../src/text/describeOffCpu.ts';
import { formatDuration } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { withDurations } from '../../dom/durations.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { type Bar, barList, section } from '../../dom/sections.ts';
import { cssHue } from '../../theme/theme.ts';
import { sourceLink } from '../phrases.ts';
import { findingList } from './findingList.ts';
import type { StoryActions } from './storyActions.ts';
import { trafficSection } from './trafficSection.ts';

/** Omits empty sections. */
export function storySections(story: RangeStory, actions: StoryActions): Child[] {
  return [story.findings.length === 0 ? null : findingSection(story, actions, null), ...timeAndTraffic(story, actions)];
}

/** `hint` is shown beside the title. */
export function findingSection(story: RangeStory, actions: StoryActions, hint: Child): HTMLElement {
  return section(t('Findings'), hint, ...findingList(story, actions));
}

export function timeAndTraffic({ timeSpent, traffic }: RangeStory, actions: StoryActions): Child[] {
  return [timeSpent.parts.length === 0 ? null : timeSection(timeSpent, actions), traffic.messages === 0 ? null : trafficSection(traffic)];
}

function timeSection({ totalNs, parts, knownFromNs, note }: TimeSpent, actions: StoryActions): HTMLElement {
  const restNs = parts.reduce((rest, { ns }) => rest - ns, totalNs);
  return section(
    t('Where the time went'),
    t('critical path, {0}', formatDuration(totalNs)),
    barList(parts.map((part) => barOf(part, part.ns / parts[0].ns, actions))),
    restNs < 1 ? null : element('p', { class: 'dim' }, t('and {0} in smaller parts', formatDuration(restNs))),
    note === undefined ? null : element('p', { class: 'dim' }, ...withDurations(note)),
    knownFromNs === null
      ? null
      : element('p', { class: 'dim' }, t('The critical path before {0} is not known.', formatDuration(knownFromNs))),
  );
}

function barOf(part: ActionTotal, fraction: number, actions: StoryActions): Bar {
  const { action, ns, hue, select } = part;
  const { id, source, state } = action;
  const label = withOffCpu(action.label, part);
  const link = button({ class: 'link covering', 'data-key': id, title: t('Select the longest part') }, () => actions.select(select), label);
  for (const type of ['pointerenter', 'focus']) link.addEventListener(type, () => actions.highlight(id));
  for (const type of ['pointerleave', 'blur', 'click']) link.addEventListener(type, () => actions.highlight(null));
  return {
    label: [link, ' ', source && sourceLink(source, actions.reveal, shortLocation(source))],
    value: formatDuration(ns),
    fraction,
    color: cssHue(hue, state === 'running' || state === 'loading' ? 'fill' : 'calling'),
  };
}
