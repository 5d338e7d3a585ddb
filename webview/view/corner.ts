// The buttons above the labels: they lead back to all lanes, open the table, and choose the axis.

import { type TableKind, tableKinds } from '../../src/protocol/activityTable.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { countOfKind } from '../../src/text/countOfKind.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { tooltipOf, withKey } from '../input/commands.ts';
import { createAxisChoice } from '../panels/header/axisChoice.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { pictureOf } from '../state/viewState.ts';
import type { ViewPanels } from './viewPanels.ts';

interface Corner {
  readonly element: HTMLElement;
  show(overview: Overview): void;
}

export function createCorner({ store, ownLanes, onError }: ViewContext, { commands, table, runCommand }: ViewPanels): Corner {
  const leave = (): void => {
    document.querySelector<HTMLElement>('.timeline')?.focus();
    ownLanes.leave().catch(onError);
  };
  const back = button(
    { class: 'outlined', title: withKey(t('All lanes'), 'clear', commands), hidden: true },
    leave,
    icon('previous'),
    element('span', {}, t('All lanes')),
  );
  let kind: TableKind | undefined;
  const count = element('span');
  const title = withKey(t('Show or hide the table of requests'), 'table', commands);
  const opener = button(
    { class: 'outlined table-opener', title, 'aria-expanded': 'false', hidden: true },
    () => table.toggle(kind),
    icon('table'),
    count,
  );
  table.onToggle((isOpen) => {
    opener.ariaExpanded = String(isOpen);
  });
  const axis = createAxisChoice(tooltipOf('axis', commands), () => runCommand('axis'));
  store.subscribe((now, before) => {
    if (now.rowOptions === before.rowOptions && now.rows === before.rows) return;
    back.hidden = now.rowOptions.subject === undefined;
    axis.show(pictureOf(now) === undefined ? 'real' : 'logical');
  });
  return {
    element: element('div', { class: 'corner' }, back, opener, axis.element),
    show({ activities }) {
      // Tests get the lanes if a run also has requests.
      kind = (['test', ...tableKinds] as const).find((each) => (activities?.[each] ?? 0) > 0);
      opener.hidden = kind === undefined;
      if (kind !== undefined) count.textContent = countOfKind(kind, activities![kind]);
    },
  };
}
