// The buttons above the labels: they lead back to all lanes, show clocks, and open the table.

import { type TableKind, tableKinds } from '../../src/protocol/activityTable.ts';
import type { Overview } from '../../src/protocol/timelineSource.ts';
import { countOfKind } from '../../src/text/countOfKind.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { type CommandId, keyLabel, tooltipOf } from '../input/commands.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import type { ViewPanels } from './viewPanels.ts';

interface Corner {
  readonly element: HTMLElement;
  show(overview: Overview): void;
}

export function createCorner({ store, ownLanes, onError }: ViewContext, { commands, table, runCommand }: ViewPanels): Corner {
  const withKey = (title: string, command: CommandId): string => {
    const key = commands.find(({ id }) => id === command)?.keys[0];
    return key === undefined ? title : `${title} (${keyLabel(key)})`;
  };
  const leave = (): void => {
    document.querySelector<HTMLElement>('.timeline')?.focus();
    ownLanes.leave().catch(onError);
  };
  const back = button(
    { class: 'outlined', title: withKey(t('All lanes'), 'clear'), hidden: true },
    leave,
    icon('previous'),
    t('All lanes'),
  );
  let kind: TableKind | undefined;
  const count = element('span');
  const title = withKey(t('Show or hide the table of requests'), 'table');
  const opener = button(
    { class: 'outlined table-opener', title, 'aria-expanded': 'false', hidden: true },
    () => table.toggle(kind),
    icon('table'),
    count,
  );
  table.onToggle((isOpen) => {
    opener.ariaExpanded = String(isOpen);
  });
  const clocks = button({ class: 'outlined', title: tooltipOf('clocks', commands), hidden: true }, () => runCommand('clocks'), t('Clocks'));
  store.subscribe(({ rowOptions, rows, swimLanes }, before) => {
    if (rowOptions === before.rowOptions && rows === before.rows) return;
    back.hidden = rowOptions.subject === undefined;
    clocks.hidden = swimLanes === null || swimLanes.activities !== undefined || !back.hidden;
    clocks.ariaPressed = String(rowOptions.showsClocks === true);
  });
  return {
    element: element('div', { class: 'corner' }, back, clocks, opener),
    show({ activities }) {
      // Tests get the lanes if a run also has requests.
      kind = (['test', ...tableKinds] as const).find((each) => (activities?.[each] ?? 0) > 0);
      opener.hidden = kind === undefined;
      if (kind !== undefined) count.textContent = countOfKind(kind, activities![kind]);
    },
  };
}
