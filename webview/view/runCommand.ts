// Runs a command, no matter if it came from a key or a button.

import type { Row } from '../../src/layout/geometry.ts';
import type { SourceLocation } from '../../src/model/sourceLocation.ts';
import { t, translatable } from '../../src/text/translate.ts';
import { visibleRowRange } from '../draw/scale.ts';
import type { CommandId } from '../input/commands.ts';
import { nearestInRow } from '../input/pick.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import { clipboardText } from '../panels/selection/selectionText.ts';
import { adjacentFinding } from '../state/currentFinding.ts';
import type { Navigation } from '../state/navigation.ts';
import type { TileStore } from '../state/tileStore.ts';
import { selectedRowOf, type ViewState } from '../state/viewState.ts';
import { type Appearance, themeChoices } from '../theme/appearance.ts';
import { areaCommands } from './areaCommands.ts';
import type { LanesView } from './lanesView.ts';
import type { ViewContext } from './viewContext.ts';

export interface ViewTools {
  measure(): void;
  /** Returns false if there is none. */
  clearRuler(): boolean;
  addNote(): void;
  /** Returns false unless the user's last action was to delete a note. */
  restoreNote(): boolean;
  share(): void;
  compare(): void;
}

export interface CommandDependencies extends ViewContext {
  readonly lanes: LanesView;
  readonly tiles: TileStore;
  /** They exist once the trace is open, and so before the first command. */
  readonly tools: () => ViewTools;
  readonly togglePanel: () => void;
  readonly appearance: Appearance;
  readonly reveal: (location: SourceLocation) => void;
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
  const { store, navigation, rowControl, selecting, announcer, tools, onError } = dependencies;
  const actions: Readonly<Record<CommandId, () => void>> = {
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
    previous: () => step(dependencies, 'previous'),
    next: () => step(dependencies, 'next'),
    cause: () => step(dependencies, 'cause'),
    effect: () => step(dependencies, 'effect'),
    nextFinding: () => stepToFinding(dependencies, 1),
    previousFinding: () => stepToFinding(dependencies, -1),
    order: () => toggleReference(dependencies),
    above: () => selectInAdjacentRow(dependencies, -1),
    below: () => selectInAdjacentRow(dependencies, 1),
    reveal: () => revealSelection(dependencies),
    copy: () => copyDetails(dependencies),
    ...areaCommands(dependencies),
    clear: () => tools().clearRuler() || (store.get().selection || store.get().range ? selecting.clear() : dependencies.clearFilter()),
    toggleCollapsed: () => withRow(dependencies, ({ key }) => rowControl.toggleCollapsed(key)),
    oneTaskPerRow: () => withRow(dependencies, (row) => rowControl.expandCalls(row)),
    pin: () => withRow(dependencies, (row) => togglePinned(dependencies, row)),
    hideIdle: () =>
      void rowControl
        .toggleIdle()
        .then(() => announcer.announce(store.get().rowOptions.hideIdle ? t('Idle lanes hidden') : t('All lanes visible')), onError),
    follow: dependencies.toggleFollow,
    pause: dependencies.togglePause,
    panel: dependencies.togglePanel,
    legend: dependencies.openLegend,
    theme: () => chooseNextTheme(dependencies),
    measure: () => tools().measure(),
    note: () => tools().addNote(),
    share: () => tools().share(),
    compare: () => tools().compare(),
    help: dependencies.openHelp,
    search: dependencies.openSearch,
  };
  return (id) => actions[id]();
}

function stepToFinding(context: ViewContext, by: 1 | -1): void {
  const state = context.store.get();
  const finding = adjacentFinding(state, by);
  if (finding === null) context.announcer.showToast(state.story?.noFindings ?? t('Analyzing the trace'));
  else createStoryActions(context).showFinding(finding);
}

function copyDetails({ store, announcer, copy }: CommandDependencies): void {
  const { detail, causes, pair } = store.get();
  if (detail === null) announcer.showToast(t('Select an item to copy its details'));
  else copy(clipboardText(detail, causes, pair));
}

function chooseNextTheme({ appearance, announcer }: CommandDependencies): void {
  appearance.choose(themeChoices[(themeChoices.indexOf(appearance.choice) + 1) % themeChoices.length]);
  announcer.showToast(t(themeNames[appearance.choice]));
}

/** The time that stays in place when zooming by key: at the pointer, else at the selection if it is visible, else in the middle. */
function zoomCenter({ cursorNs, position, window }: ViewState): number {
  if (cursorNs !== null) return cursorNs;
  const selected = position === null ? null : (position.fromNs + position.toNs) / 2;
  return selected !== null && selected >= window.fromNs && selected <= window.toNs ? selected : (window.fromNs + window.toNs) / 2;
}

function fitSelection({ range, position }: ViewState, navigation: Navigation): void {
  const interval = position ?? range;
  if (interval === null) navigation.fitAll();
  else navigation.fit(interval);
}

/** Loads the details of the selection that undo or redo has restored. */
function restore({ selecting, onError }: CommandDependencies, step: ReturnType<Navigation['undo']>): void {
  if (step?.selection) void selecting.select(step.selection, { reveal: 'no' }).catch(onError);
}

function toggleReference({ store, announcer }: CommandDependencies): void {
  const { reference, selection, causes } = store.get();
  store.update({ reference: reference === null && causes !== null ? selection : null, pair: null });
  if (reference === null) announcer.showToast(causes === null ? t('Select an event first') : t('This is A. Select a second item.'));
}

const noNeighborTexts = {
  next: translatable('No next item in this task'),
  previous: translatable('No previous item in this task'),
  cause: translatable('No known cause'),
  effect: translatable('No known effect'),
} as const;

function step(dependencies: CommandDependencies, direction: keyof typeof noNeighborTexts): void {
  if (dependencies.store.get().selection === null) {
    selectInAdjacentRow(dependencies, 1);
    return;
  }
  void dependencies.selecting.step(direction).then((moved) => {
    const end = direction === 'cause' || direction === 'effect' ? dependencies.store.get().causes?.[direction].end : undefined;
    if (!moved) dependencies.announcer.showToast(end ?? t(noNeighborTexts[direction]));
  }, dependencies.onError);
}

/** Selects the nearest slice in the next row that has a visible one, starting at the selection or the first visible row. */
function selectInAdjacentRow({ store, lanes, tiles, selecting, onError, announcer }: CommandDependencies, by: 1 | -1): void {
  const { position, window, rows, generation } = store.get();
  const tile = tiles.tileFor(generation);
  if (tile === null) return;
  const start = position !== null && position.row >= 0 ? position.row + by : visibleRowRange(lanes.scale()).first;
  const timeNs = position === null ? window.fromNs : (Math.max(position.fromNs, window.fromNs) + Math.min(position.toNs, window.toNs)) / 2;
  for (let row = start; row >= tile.request.firstRow && row < Math.min(tile.request.endRow, rows.length); row += by) {
    const found = nearestInRow(tile, row, timeNs);
    if (found === null) continue;
    void selecting.select(found, { reveal: 'pan', row }).catch(onError);
    return;
  }
  announcer.announce(by === 1 ? t('No row below') : t('No row above'));
}

/** Opens the source location of the selection. */
export function revealSelection({ store, reveal, announcer }: Pick<CommandDependencies, 'store' | 'reveal' | 'announcer'>): void {
  const source = store.get().detail?.source ?? null;
  if (source === null) announcer.showToast(t('No known source location'));
  else reveal(source);
}

/** Acts on the row whose label has the focus, or else on that of the selection. */
function withRow({ store, lanes, announcer, onError }: CommandDependencies, act: (row: Row) => Promise<void>): void {
  const { rows } = store.get();
  const at = Number(lanes.element.querySelector<HTMLElement>('.row:focus-within')?.dataset.row ?? selectedRowOf(store.get()));
  if (at in rows) act(rows[at - rows[at].rowInGroup]).catch(onError);
  else announcer.showToast(t('Select a lane first'));
}

async function togglePinned({ store, rowControl, announcer }: CommandDependencies, { key, label }: Row): Promise<void> {
  await rowControl.togglePinned(key);
  announcer.announce(store.get().rowOptions.pinned.includes(key) ? t('Pinned {0}', label) : t('Unpinned {0}', label));
}
