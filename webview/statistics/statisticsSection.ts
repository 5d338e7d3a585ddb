// The section "Statistics" of the run or an area, which loads its data only while it is open.

import type { Phrase } from '../../src/protocol/selection.ts';
import type { Area, Bucket, Statistics } from '../../src/protocol/statistics.ts';
import { formatBytes, formatCount, formatDuration } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import { type LinkActions, phraseNodes } from '../panels/phrases.ts';
import { histogramSection } from './histogram.ts';
import { createLoadedPart, type LoadedPart, type SummaryContext } from './loadedPart.ts';
import { remark } from './summaryParts.ts';

const initialRows = 8;

export function createStatisticsSection(context: SummaryContext): LoadedPart<Area | 'run'> {
  const part = createLoadedPart(
    context,
    (subject: Area | 'run') => context.source.statistics(subject === 'run' ? null : subject),
    (statistics) => [remark(statistics.caveat), ...sectionsOf(statistics, context.links)],
  );
  const details = element('details', { class: 'statistics' }, element('summary', {}, t('Statistics')), part.element);
  let current: Area | 'run' | null = null;
  const show = (subject: typeof current): void => {
    current = subject;
    part.show(details.open ? subject : null);
  };
  details.addEventListener('toggle', () => show(current));
  return { element: details, show, refresh: part.refresh };
}

function sectionsOf({ functions, functionCount, messageLatency, eventLoopDelay, transports }: Statistics, links: LinkActions): Child[] {
  const bars = { hint: t('click a bar for an example'), hue: 0, choose: ({ longest }: Bucket) => longest && links.select(longest) };
  const row = (name: Phrase, ...cells: string[]): HTMLElement =>
    element('tr', {}, element('th', { scope: 'row' }, ...phraseNodes([name], links)), ...cells.map((cell) => element('td', {}, cell)));
  const functionRows = functions.map((each) =>
    row(each.name, formatCount(each.calls), formatDuration(each.runningNs), formatDuration(each.waitingNs)),
  );
  const transportRows = transports.map((each) =>
    row(each.name, formatCount(each.messages), formatCount(each.unmatched), formatBytes(each.bytes)),
  );
  const listed =
    functionCount > functions.length
      ? t('top {0} of {1} functions', formatCount(functions.length), formatCount(functionCount))
      : t('summed over all calls');
  return [
    tableSection(t('Functions'), listed, [t('function'), t('calls'), t('self time'), t('waiting')], functionRows) ??
      element('p', {}, t('No running code was recorded here.')),
    histogramSection(eventLoopDelay, { title: t('Event loop delay'), ...bars }),
    histogramSection(messageLatency, { title: t('Message latency'), ...bars }),
    tableSection(t('Messages by transport'), null, [t('transport'), t('messages'), t('unmatched'), t('bytes')], transportRows),
  ];
}

function tableSection(title: string, aside: Child, head: readonly string[], rows: readonly HTMLElement[]): HTMLElement | null {
  if (rows.length === 0) return null;
  const body = element('tbody', {}, ...rows.slice(0, initialRows));
  const rest = rows.slice(initialRows);
  const showRest = (): void => {
    body.append(...rest);
    rest[0].querySelector('button')?.focus();
    more.remove();
  };
  const more = button({ class: 'link' }, showRest, t('Show {0} more', formatCount(rest.length)));
  const headRow = element('tr', {}, ...head.map((cell) => element('th', { scope: 'col' }, cell)));
  return section(title, aside, element('table', {}, element('thead', {}, headRow), body), rest.length > 0 ? more : null);
}
