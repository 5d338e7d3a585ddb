// The section "Values" of a selected call. Each value is a link that asks where it came from.

import { shortLocation } from '../../src/model/trace/sourceLocation.ts';
import type { CallValues, ShownCall, ShownValue } from '../../src/protocol/values.ts';
import { valuePrefix } from '../../src/protocol/values.ts';
import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { disclosure } from '../dom/disclosure.ts';
import { button, type Child, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import { sourceLink } from '../panels/phrases.ts';
import type { ViewContext } from '../panels/viewContext.ts';

/** More would push the causes of the selection out of sight. */
const maxOpenLines = 12;

export function valueSection({ calls: [own, ...inner], omittedCalls, numbering }: CallValues, context: ViewContext): HTMLElement {
  const listOf = (lines: ShownCall['lines']): HTMLElement => lineList(lines, numbering, context);
  const [first, rest] = [own.lines.slice(0, maxOpenLines), own.lines.slice(maxOpenLines)];
  return section(
    t('Values'),
    t('Click a value to see where it came from'),
    context.store.get().detail?.title === own.title ? null : element('p', { class: 'call-title' }, own.title),
    listOf(first),
    rest.length === 0 ? null : disclosure('lines', t('and {0} more', formatCount(rest.length)), listOf(rest)),
    cutNote(own),
    ...inner.map((call, at) => disclosure(`call ${at}`, call.title, listOf(call.lines), cutNote(call))),
    omittedCalls === 0 ? null : element('p', { class: 'dim' }, t('and {0} more', formatCount(omittedCalls))),
  );
}

function cutNote({ isCut }: ShownCall): Child {
  return isCut ? element('p', { class: 'dim' }, t('This call is long, so only its last values are listed.')) : null;
}

function lineList(lines: ShownCall['lines'], numbering: string, context: ViewContext): HTMLElement {
  const items = lines.map(({ file, line, values }) => {
    const location = { file, line, column: 1 };
    const link = sourceLink(location, context.links.reveal, String(line));
    link.ariaLabel = shortLocation(location);
    return element('li', {}, link, valueList(values, numbering, context));
  });
  return element('ol', { class: 'value-lines' }, ...items);
}

export function valueList(values: readonly ShownValue[], numbering: string, { asking }: ViewContext): HTMLElement {
  const links = values.map(({ row, name, text }) =>
    button(
      { class: 'link value-link', 'data-key': `value ${row}`, title: t('Where did this value come from?') },
      () => asking.ask({ kind: 'row', row, numbering }),
      element('span', {}, element('span', { class: 'name' }, valuePrefix(name)), text),
    ),
  );
  return element('div', { class: 'value-list' }, ...links);
}
