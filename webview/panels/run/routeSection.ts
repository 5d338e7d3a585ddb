// The section "Routes" of a server's run.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { Route, Routes } from '../../../src/protocol/runStory.ts';
import { isMostlyOffCpu, withOffCpu } from '../../../src/text/describeOffCpu.ts';
import { formatCount, formatDuration, formatPercent } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import { type LinkActions, sourceLink } from '../phrases.ts';

export function routeSection({ routes, note, hasHandlers }: Routes, links: LinkActions): Child {
  if (routes.length === 0) return null;
  const titles = [hasHandlers ? t('name') : t('route'), t('count'), t('median'), t('slowest')].map((title) =>
    element('th', { scope: 'col' }, title),
  );
  const table = element(
    'table',
    { class: 'routes' },
    element('thead', {}, element('tr', {}, ...titles)),
    ...routes.map((route) => rowsOf(route, hasHandlers ? t('Select the slowest') : t('Select the slowest request'), links)),
  );
  return section(
    hasHandlers ? t('Routes, jobs and handlers') : t('Routes'),
    null,
    table,
    note === '' ? null : element('p', { class: 'dim' }, note),
  );
}

function rowsOf({ name, count, failed, medianNs, slowestNs, slowest, largest }: Route, hint: string, links: LinkActions): HTMLElement {
  const attributes = { class: 'link', 'data-key': `route ${name}`, title: hint };
  const title = button(attributes, () => links.select({ kind: 'span', index: slowest }), ...withBreaks(name));
  const numbers = medianNs === null ? [`≥ ${formatCount(count)}`, '?'] : [formatCount(count), formatDuration(medianNs)];
  const cells = [...numbers, formatDuration(slowestNs)].map((text) => element('td', {}, text));
  const [source, culprit] = [largest?.action.source, largest?.culprit];
  const remarks: Child[] = [
    failed === 0 ? null : `${t('{0} failed', formatCount(failed))}${largest === null ? '' : '. '}`,
    largest && `${t('Largest share of their total time: {0}', formatPercent(largest.share))} ${describeCost(largest)} `,
    source ? sourceLink(source, links.reveal, shortLocation(source)) : null,
    ...(culprit === undefined ? [] : [element('br'), culpritLink(culprit, name, links)]),
  ];
  const second = failed === 0 && largest === null ? null : element('tr', {}, element('td', { class: 'dim', colspan: 4 }, ...remarks));
  return element('tbody', {}, element('tr', {}, element('th', { scope: 'row' }, title), ...cells), second);
}

function culpritLink({ span, name }: { readonly span: number; readonly name: string }, route: string, links: LinkActions): HTMLElement {
  const text =
    name === route
      ? t('Select the request that kept the thread busy longest')
      : t('The request that kept the thread busy longest: {0}', name);
  return button({ class: 'link' }, () => links.select({ kind: 'span', index: span }), text);
}

function describeCost({ action, time }: NonNullable<Route['largest']>): string {
  return withOffCpu(action.state === 'running' && isMostlyOffCpu(time) ? t('in {0}', action.shortLabel) : action.cost, time);
}

/** A long path wraps before a slash, and not within a word. */
function withBreaks(name: string): Child[] {
  return name.split(/(?=\/)/).flatMap((part) => [part, element('wbr', {})]);
}
