// The section of the panel that says for how long a cluster has been silent, and where its nodes wait.

import { shortLocation } from '../../src/model/trace/sourceLocation.ts';
import { formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { type Child, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import { sourceLink } from '../panels/phrases.ts';
import type { StoryActions } from '../panels/run/storyActions.ts';
import type { DiagramState } from './diagramControl.ts';

const maxListed = 10;

/** `page`: with its heading first. */
export function withSilence(page: readonly Child[], { diagram, focus }: DiagramState, { reveal }: StoryActions): readonly Child[] {
  if (diagram?.silence === undefined || diagram.isPartial || focus !== null) return page;
  const { ns, waits } = diagram.silence;
  const items = waits.slice(0, maxListed).map(({ row, isBlocked, location }) => {
    const name = diagram.nodes[row];
    if (isBlocked) return element('li', {}, t('{0} is blocked in a call', name));
    if (location === null) return element('li', {}, t('{0} is idle: no call waits', name));
    return element('li', {}, t('{0} waits at', name), ' ', sourceLink(location, reveal, shortLocation(location)));
  });
  const title = t('No message in the last {0}', formatDuration(ns));
  return page.toSpliced(1, 0, section(title, null, element('ul', { class: 'milestones' }, ...items)));
}
