// Runs a command, no matter if it came from a key or a button.

import type { Row } from '../../../src/layout/geometry.ts';
import type { Area } from '../../../src/protocol/statistics.ts';
import { t, translatable } from '../../../src/text/translate.ts';
import { type CommandId, isPageCommand, type TimelineCommandId } from '../../input/commands.ts';
import type { ViewContext } from '../../panels/viewContext.ts';
import { initialArea, moveAreaBottom, moveAreaEnd } from '../../state/area.ts';
import type { Navigation } from '../../state/navigation.ts';
import { isSameItem } from '../../state/undoSteps.ts';
import type { ViewState } from '../../state/viewState.ts';
import { selectedRowOf } from '../../state/viewState.ts';
import { type Appearance, themeChoices } from '../../theme/appearance.ts';
import { revealSelection } from '../lanes/doubleClick.ts';
import type { TimelineContext } from '../lanes/timelineArea.ts';
import {
  askWhy,
  copyDetails,
  selectInAdjacentRow,
  showOwnLanes,
  stepSelection,
  stepToFinding,
  toggleReference,
} from './selectionCommands.ts';
import { swimLaneCommands } from './swimLaneCommands.ts';

export interface ViewTools {
  measure(): void;
  /** Returns false if there is none. */
  clearRuler(): boolean;
  addNote(): void;
  /** Returns false unless the user's last action was to delete a note. */
  restoreNote(): boolean;
  share(): void;
  compare(): void;
  lookCloser(): void;
  toggleMessages(): void;
  /** Returns false if the timeline is shown. */
  runInMessages(command: CommandId): boolean;
}

export interface CommandDependencies extends TimelineContext {
  /** They exist once the trace is open, and so before the first command. */
  readonly tools: () => ViewTools;
  readonly togglePanel: () => void;
  readonly toggleTable: () => void;
  readonly appearance: Appearance;
  readonly toggleFollow: () => void;
  readonly togglePause: () => void;
  readonly openHelp: () => void;
  readonly openLegend: () => void;
  readonly clearFilter: () => void;
  readonly openSearch: () => void;
}

const zoomStep = 1.5;
const themeNames = {
  auto: translatable('System theme'),
  light: translatable('Light theme'),
  dark: translatable('Dark theme'),
  contrast: translatable('High contrast theme'),
} as const;

export function createRunCommand(dependencies: CommandDependencies): (id: CommandId) => void {
  const { store, navigation, tools } = dependencies;
  const actions: Readonly<Record<TimelineCommandId, () => void> & Partial<Record<CommandId, () => void>>> = {
    zoomIn: () => navigation.zoom(1 / zoomStep, zoomCenter(store.get())),
    zoomOut: () => navigation.zoom(zoomStep, zoomCenter(store.get())),
    panLeft: () => navigation.pan(-0.1),
    panRight: () => navigation.pan(0.1),
    pageLeft: () => navigation.pan(-0.9),
    pageRight: () => navigation.pan(0.9),
    fitAll: () => navigation.fitAll(),
    fitSelection: () => fitSelection(store.get(), navigation),
    undo: () => tools().restoreNote() || restore(dependencies, navigation.undo()),
    redo: () => restore(dependencies, navigation.redo()),
    previous: () => stepSelection(dependencies, 'previous'),
    next: () => stepSelection(dependencies, 'next'),
    cause: () => stepSelection(dependencies, 'cause'),
    effect: () => stepSelection(dependencies, 'effect'),
    nextFinding: () => stepToFinding(dependencies, 1),
    previousFinding: () => stepToFinding(dependencies, -1),
    order: () => toggleReference(dependencies),
    above: () => selectInAdjacentRow(dependencies, -1),
    below: () => selectInAdjacentRow(dependencies, 1),
    reveal: () => revealSelection(dependencies),
    copy: () => copyDetails(dependencies),
    ...areaCommands(dependencies),
    why: () => askWhy(dependencies),
    clear: () => tools().clearRuler() || clear(dependencies),
    ...rowCommands(dependencies),
    ...swimLaneCommands(dependencies),
    follow: dependencies.toggleFollow,
    pause: dependencies.togglePause,
    lookCloser: () => tools().lookCloser(),
    panel: dependencies.togglePanel,
    table: dependencies.toggleTable,
    ownLanes: () => showOwnLanes(dependencies),
    messages: () => tools().toggleMessages(),
    legend: dependencies.openLegend,
    theme: () => chooseNextTheme(dependencies),
    measure: () => tools().measure(),
    note: () => tools().addNote(),
    share: () => tools().share(),
    compare: () => tools().compare(),
    help: dependencies.openHelp,
    search: dependencies.openSearch,
  };
  return (id) => {
    if (isPageCommand(id) || !tools().runInMessages(id)) actions[id]?.();
  };
}

function clear({ store, selecting, asking, ownLanes, clearFilter, onError }: CommandDependencies): void {
  const { selection, range, rowOptions, answers } = store.get();
  const isOfAnswer = rowOptions.subject?.calls !== undefined && answers.length > 0;
  if (rowOptions.subject && range === null && !isOfAnswer) ownLanes.leave().catch(onError);
  else if (selection || range) selecting.clear();
  else if (answers.length > 0) asking.back();
  else clearFilter();
}

function chooseNextTheme({ appearance, announcer }: CommandDependencies): void {
  appearance.choose(themeChoices[(themeChoices.indexOf(appearance.choice) + 1) % themeChoices.length]);
  announcer.showToast(t(themeNames[appearance.choice]));
}

/** The time that stays in place when zooming by key: at the pointer, else at the selection if it is visible, else in the middle. */
function zoomCenter({ cursorNs, position, window }: ViewState): number | undefined {
  if (cursorNs !== null) return cursorNs;
  const selected = position === null ? null : (position.fromNs + position.toNs) / 2;
  return selected !== null && selected >= window.fromNs && selected <= window.toNs ? selected : undefined;
}

function fitSelection({ range, position }: ViewState, navigation: Navigation): void {
  const interval = position ?? range;
  if (interval === null) navigation.fitAll();
  else navigation.fit(interval);
}

/** Loads the rows, and the details of the selection, that undo or redo has restored. */
function restore({ store, rowControl, selecting, onError }: CommandDependencies, step: ReturnType<Navigation['undo']>): void {
  if (step === null) return;
  const { subject, swimLaneArea } = step;
  if (swimLaneArea !== store.get().rowOptions.swimLaneArea)
    rowControl.setSwimLanes({ swimLanes: swimLaneArea && 'always', swimLaneArea }).catch(onError);
  if (!isSameItem(subject, store.get().rowOptions.subject ?? null)) rowControl.setSubject(subject).catch(onError);
  if (step.selection) void selecting.select(step.selection, { reveal: 'no' }).catch(onError);
}

/** The commands that select and resize an area without a pointer. */
function areaCommands({ store, selecting }: ViewContext): Record<Extract<CommandId, `area${string}`>, () => void> {
  const select = (range: Area): void => {
    if (store.get().selection !== null) selecting.clear();
    store.update({ range });
  };
  return {
    area: () => select(initialArea(store.get())),
    areaLeft: () => select(moveAreaEnd(store.get(), -1)),
    areaRight: () => select(moveAreaEnd(store.get(), 1)),
    areaUp: () => select(moveAreaBottom(store.get(), -1)),
    areaDown: () => select(moveAreaBottom(store.get(), 1)),
  };
}

type RowCommand = 'toggleCollapsed' | 'oneTaskPerRow' | 'pin' | 'hideIdle';

/** The commands that collapse, pin and hide rows. */
function rowCommands(context: TimelineContext): Record<RowCommand, () => void> {
  const { store, rowControl, announcer, onError } = context;
  return {
    toggleCollapsed: () => withRow(context, ({ key }) => rowControl.toggleCollapsed(key)),
    oneTaskPerRow: () => withRow(context, (row) => rowControl.expandCalls(row)),
    pin: () => withRow(context, (row) => togglePinned(context, row)),
    hideIdle: () =>
      void rowControl
        .toggleIdle()
        .then(() => announcer.announce(store.get().rowOptions.hideIdle ? t('Idle lanes hidden') : t('All lanes visible')), onError),
  };
}

/** Acts on the row whose label has the focus, or else on that of the selection. */
function withRow({ store, lanes, announcer, onError }: TimelineContext, act: (row: Row) => Promise<void>): void {
  const { rows } = store.get();
  const at = Number(lanes.element.querySelector<HTMLElement>('.row:focus-within')?.dataset.row ?? selectedRowOf(store.get()));
  if (at in rows) act(rows[at - rows[at].rowInGroup]).catch(onError);
  else announcer.showToast(t('Select a lane first'));
}

async function togglePinned({ store, rowControl, announcer }: TimelineContext, { key, label }: Row): Promise<void> {
  await rowControl.togglePinned(key);
  announcer.announce(store.get().rowOptions.pinned.includes(key) ? t('Pinned {0}', label) : t('Unpinned {0}', label));
}
