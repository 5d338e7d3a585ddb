// The table of requests, tests, outgoing calls and commands below the lanes, with its filters.

import { type ActivityQuery, type TableColumn, type TableKind, tableKinds } from '../../../src/protocol/activityTable.ts';
import type { Overview } from '../../../src/protocol/timelineSource.ts';
import { countOfKind } from '../../../src/text/countOfKind.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';
import { iconButton } from '../../dom/icons.ts';
import type { Point } from '../../draw/scale.ts';
import { createPacedLoader } from '../../state/pacedLoader.ts';
import { TablePages } from '../../state/tablePages.ts';
import type { ViewContext } from '../viewContext.ts';
import { TableGrid } from './tableGrid.ts';
import { columnTraits } from './tableTexts.ts';

export interface TablePanel {
  readonly element: HTMLElement;
  readonly grid: HTMLElement;
  /** Call it after each change of the trace. `live`: more changes may follow. */
  show(overview: Overview, live: boolean): void;
  /** @param kind - if the table opens, it lists all rows of this kind */
  toggle(kind?: TableKind): void;
  /** Opens the table, if it is closed. */
  showFailed(kind: TableKind): void;
  /** Null while it is closed. */
  capture(): ActivityQuery | null;
  /** Null closes it. The focus stays where it is, unless that is in the table. */
  restore(query: ActivityQuery | null): void;
  onToggle(listener: (isOpen: boolean) => void): void;
  /** See {@link TableGrid.selectAt}. */
  selectAt(event: MouseEvent): Promise<Point>;
}

const typingDelayMs = 120;

/** `leave`: moves the focus elsewhere when the table closes. */
export function createTablePanel(context: ViewContext, leave: () => void): TablePanel {
  const { source, store, announcer, onError } = context;
  const pages = new TablePages(source, paint, onError);
  const grid = new TableGrid(context, pages);
  const filters = createFilters(change, () => grid.element.focus());
  const note = element('span', { class: 'table-note' });
  const bar = element(
    'div',
    { class: 'table-bar' },
    ...filters.elements,
    note,
    iconButton('close', t('Close the table'), () => toggle()),
  );
  const panel = element('section', { class: 'table-panel', 'aria-label': t('Table'), hidden: true }, bar, grid.element);
  const reload = createPacedLoader(
    async () => (panel.hidden ? undefined : pages.reload()),
    () => undefined,
    onError,
  );
  let shown: Overview | undefined;
  const toggleListeners: ((isOpen: boolean) => void)[] = [];

  function summary(): string {
    const all = Object.values(shown?.activities ?? {}).reduce((sum, count) => sum + count, 0);
    if (all === 0) return t('This trace has no requests, tests, outgoing calls or commands.');
    const { kind, onlyFailed, filter } = pages.query;
    const isFiltered = kind !== null || onlyFailed || filter !== '';
    return [isFiltered && t('{0} of {1}', formatCount(pages.page.total), formatCount(all)), pages.page.note].filter(Boolean).join(' · ');
  }
  function paint(): void {
    if (shown === undefined || panel.hidden) return;
    filters.show(pages.query, shown.activities);
    note.textContent = note.title = summary();
    grid.setColumns(columnsOf(shown, pages.query), sortBy);
    grid.paint();
  }
  function change(query: Partial<ActivityQuery>): void {
    grid.scrollToTop();
    void pages.setQuery(query).then(() => query.sort === undefined && announcer.announce(summary()));
    paint();
  }
  function sortBy(sort: TableColumn): void {
    // The slowest are what users look for.
    change({ sort, isDescending: sort === pages.query.sort ? !pages.query.isDescending : sort === 'duration' });
  }
  function setOpen(isOpen: boolean): void {
    panel.hidden = !isOpen;
    for (const listener of toggleListeners) listener(isOpen);
  }
  function restore(query: ActivityQuery | null): void {
    if (query === null && panel.matches(':focus-within')) leave();
    setOpen(query !== null);
    if (query === null) return;
    filters.input.value = query.filter;
    change(query);
  }
  function toggle(kind?: TableKind): void {
    setOpen(panel.hidden !== false);
    if (panel.hidden) return leave();
    void pages.setQuery(kind === undefined ? {} : { kind, onlyFailed: false });
    paint();
    grid.element.focus();
  }
  store.subscribe((now, before) => {
    if (!panel.hidden && (now.selection !== before.selection || now.rowOptions !== before.rowOptions)) grid.paint();
  });
  return {
    element: panel,
    grid: grid.element,
    toggle,
    showFailed(kind) {
      if (panel.hidden) toggle();
      change({ kind, onlyFailed: true });
    },
    selectAt: (event) => grid.selectAt(event),
    capture: () => (panel.hidden ? null : pages.query),
    restore,
    onToggle: (listener) => void toggleListeners.push(listener),
    show(overview, live) {
      shown = overview;
      reload(live);
    },
  };
}

/** Leaves out the columns that would be empty or the same in all rows. */
function columnsOf({ activities, counts }: Overview, { kind }: ActivityQuery): readonly TableColumn[] {
  const kinds = tableKinds.filter((each) => (activities?.[each] ?? 0) > 0 && (kind ?? each) === each);
  const hasCommands = kinds.includes('command');
  const isShown: Partial<Record<TableColumn, boolean>> = {
    kind: kinds.length > 1,
    call: hasCommands,
    connection: hasCommands,
    transaction: hasCommands,
    thread: counts.threads > 1,
  };
  return (Object.keys(columnTraits) as TableColumn[]).filter((column) => isShown[column] ?? true);
}

interface Filters {
  readonly elements: readonly HTMLElement[];
  readonly input: HTMLInputElement;
  show(query: ActivityQuery, counts: Overview['activities']): void;
}

function createFilters(change: (query: Partial<ActivityQuery>) => void, enterGrid: () => void): Filters {
  const attributes = { type: 'text', maxlength: 1000, spellcheck: 'false', autocomplete: 'off', 'aria-label': t('Filter the table') };
  const input = element('input', { ...attributes, placeholder: t('Filter: orders/12, 503, > 50 ms') });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const apply = (): void => {
    clearTimeout(timer);
    timer = undefined;
    change({ filter: input.value.trim() });
  };
  input.addEventListener('input', () => {
    clearTimeout(timer);
    timer = setTimeout(apply, typingDelayMs);
  });
  input.addEventListener('keydown', (event) => {
    if (!['Enter', 'ArrowDown', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    if (timer !== undefined) apply();
    enterGrid();
  });
  const kinds = [null, ...tableKinds].map((kind): readonly [TableKind | null, HTMLElement] => [kind, button({}, () => change({ kind }))]);
  const failed: HTMLElement = button({}, () => change({ onlyFailed: failed.ariaPressed !== 'true' }), t('Failed'));
  return {
    input,
    elements: [input, ...kinds.map(([, each]) => each), failed],
    show(query, counts) {
      failed.ariaPressed = String(query.onlyFailed);
      for (const [kind, each] of kinds) {
        const text = kind === null ? t('All') : countOfKind(kind, counts?.[kind] ?? 0);
        if (each.textContent !== text) each.textContent = text;
        each.hidden = kind !== null && kind !== query.kind && !counts?.[kind];
        each.ariaPressed = String(kind === query.kind);
      }
    },
  };
}
