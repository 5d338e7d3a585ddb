// The panels around the timeline, and the commands that their buttons and the keyboard run.

import { legendHue } from '../draw/drawRows.ts';
import { type Command, type CommandId, withBindings } from '../input/commands.ts';
import { createHelp } from '../panels/dialogs.ts';
import { createRunStatus, type RunStatus } from '../panels/header/status.ts';
import { createToolbar, type Toolbar } from '../panels/header/toolbar.ts';
import { createViewChoice, type ViewChoice } from '../panels/header/viewChoice.ts';
import { createLegend } from '../panels/legend/legend.ts';
import { createMinimapPanel, type MinimapPanel } from '../panels/minimap/minimapPanel.ts';
import { SearchBox } from '../panels/search/searchBox.ts';
import { createSidePanel, type SidePanel } from '../panels/sidePanel.ts';
import { createTablePanel, type TablePanel } from '../panels/table/tablePanel.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import type { RowControl } from '../state/rowControl.ts';
import { type Summaries, showSummaries } from '../statistics/summaries.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import { type CommandDependencies, createRunCommand } from './commands/runCommand.ts';
import type { TimelineArea } from './lanes/timelineArea.ts';
import { currentViewHeight } from './viewHeight.ts';

export interface ViewPanels {
  readonly commands: readonly Command[];
  readonly runCommand: (id: CommandId) => void;
  readonly search: SearchBox;
  readonly toolbar: Toolbar;
  readonly viewChoice: ViewChoice;
  readonly status: RunStatus;
  readonly minimap: MinimapPanel;
  readonly side: SidePanel;
  readonly table: TablePanel;
  readonly summaries: Summaries;
  readonly dialogs: readonly HTMLDialogElement[];
  /** Repaints everything that was drawn in the previous theme. */
  applyTheme(): void;
}

export function createViewPanels(
  context: ViewContext,
  { lanes, tiles }: TimelineArea,
  theme: CurrentTheme,
  actions: Pick<CommandDependencies, 'tools' | 'toggleFollow' | 'togglePause'>,
): ViewPanels {
  const { host, navigation, links } = context;
  // An editor supplies the colors of its own theme, which are unreadable when they are mixed with those of another one.
  const commands = withBindings(host.keys).filter(({ id }) => id !== 'theme' || host.editor === null);
  const legend = createLegend(() => legendHue(context.store.get().rows, 0));
  const status = createRunStatus(context.host.editor?.origin?.project ?? '');
  const help = createHelp(commands, host.doubleClick);
  const side = createSidePanel(context);
  const table = createTablePanel(context, () => lanes.timeline.focus());
  openOneAtATime(side, table);
  const runCommand = createRunCommand({
    ...context,
    ...actions,
    lanes,
    tiles,
    togglePanel: side.bar.toggle,
    toggleTable: table.toggle,
    appearance: theme.appearance,
    openHelp: () => help.showModal(),
    openLegend: () => {
      legend.dialog.showModal();
      legend.paint(theme.colors);
    },
    clearFilter: () => search.setQuery(''),
    openSearch: () => search.focus(),
  });
  const search = connectSearch(context, { lanes, tiles });
  const summaries = showSummaries({ ...context, theme }, side, (query) => search.setQuery(query));
  const viewChoice = createViewChoice(context, commands, runCommand);
  return {
    commands,
    runCommand,
    search,
    toolbar: createToolbar({ status: status.element, views: viewChoice.element, search: search.element }, commands, runCommand, (command) =>
      host.editor?.run(command),
    ),
    viewChoice,
    status,
    minimap: createMinimapPanel((window) => navigation.show(window), links.select),
    side,
    table,
    summaries,
    dialogs: [help, legend.dialog],
    applyTheme() {
      summaries.applyTheme();
      if (legend.dialog.open) legend.paint(theme.colors);
    },
  };
}

/** A low view has room below its lanes for either the details or the table. */
function openOneAtATime({ bar }: SidePanel, table: TablePanel): void {
  table.onToggle((isOpen) => isOpen && currentViewHeight() === 'low' && bar.close());
  bar.onOpen(() => currentViewHeight() === 'low' && table.restore(null));
}

/** Connects the search box to the filter of the timeline, in both directions. */
function connectSearch(
  { source, store, rowControl, ownLanes, announcer, onError }: ViewContext,
  { lanes, tiles }: Pick<TimelineArea, 'lanes' | 'tiles'>,
): SearchBox {
  const change = (options: Parameters<RowControl['setFilter']>[0]): Promise<void> =>
    rowControl.setFilter(options, (list) => tiles.prepare(lanes.viewport(list)));
  const box = new SearchBox({
    search: (query, limit) => source.search(query, limit),
    filter: (filter) => change({ filter }),
    toggleRows: () => void change({ hideUnmatched: !store.get().rowOptions.hideUnmatched }).catch(onError),
    select: (selection) => void ownLanes.open(selection).catch(onError),
    announce: announcer.announce,
    leave: () => lanes.timeline.focus(),
    onError,
  });
  store.subscribe(({ rowOptions }, before) => {
    if (rowOptions !== before.rowOptions) box.show(rowOptions);
  });
  return box;
}
