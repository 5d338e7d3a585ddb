// The header: the name and state of the run, the choice of a view, the search, the main action, and a menu with the rest.

import { t, translatable } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';
import { type IconName, icon } from '../../dom/icons.ts';
import { createMenu, menuItem } from '../../dom/menu.ts';
import type { HostCommand } from '../../host/host.ts';
import { type Command, type CommandId, isInBothViews, keyLabel } from '../../input/commands.ts';

const menuGroups: readonly (readonly CommandId[])[] = [
  ['follow', 'pause', 'compare', 'share'],
  ['fitAll', 'fitSelection', 'undo', 'redo'],
  ['measure', 'note', 'table', 'clocks', 'fold', 'hideIdle'],
  ['legend', 'help', 'theme'],
];

/** A narrow header shows only the icon. */
interface HostButton {
  readonly title: string;
  readonly icon: IconName;
  readonly isMain: boolean;
}

type ButtonCommand = 'stop' | 'findFailure' | 'restart' | 'runAgain';

const hostButtons: Readonly<Record<ButtonCommand, HostButton>> = {
  stop: { title: translatable('Stop'), icon: 'stop', isMain: false },
  findFailure: { title: translatable('Find a Failure'), icon: 'findFailure', isMain: false },
  restart: { title: translatable('Restart'), icon: 'runAgain', isMain: true },
  runAgain: { title: translatable('Run Again'), icon: 'runAgain', isMain: true },
};

const hostItems: Readonly<Record<Exclude<HostCommand, ButtonCommand>, string>> = {
  recordMore: translatable('Record More…'),
  maximize: translatable('Maximize or Restore'),
};

export interface Toolbar {
  readonly element: HTMLElement;
  show(state: {
    readonly hideIdle: boolean;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    readonly canFitSelection: boolean;
  }): void;
  showHostCommands(shown: readonly HostCommand[]): void;
  /** @param search - that of the Messages view; null while the timeline is shown */
  showMessages(search: HTMLElement | null): void;
  /** @param state - null hides the commands for live traces */
  showRecordingState(state: { readonly following: boolean; readonly paused: boolean } | null): void;
}

export function createToolbar(
  parts: { readonly status: HTMLElement; readonly views: HTMLElement; readonly search: HTMLElement },
  commands: readonly Command[],
  run: (id: CommandId) => void,
  runInHost: (command: HostCommand) => void,
): Toolbar {
  const items = new Map(commands.filter(({ id }) => menuGroups.flat().includes(id)).map((each) => [each.id, commandItem(each, run)]));
  const item = (id: CommandId): HTMLButtonElement => items.get(id)!;
  const buttons = controlsOf(hostButtons, (id, each) => hostButton(each, () => runInHost(id)));
  const further = controlsOf(hostItems, (id, title) => menuItem({ hidden: true }, () => runInHost(id), t(title)));
  const groups = [[...further.values()], ...menuGroups.map((ids) => ids.flatMap((id) => items.get(id) ?? []))];
  const menu = createMenu({ class: 'more', title: t('More'), 'aria-label': t('More') }, [icon('more')], groups);
  const hostTools = element('div', { class: 'host-tools' }, ...buttons.values());
  const follow = item('follow');
  const pause = item('pause');
  follow.hidden = pause.hidden = true;
  let shownSearch = parts.search;
  return {
    element: element('header', { class: 'toolbar' }, parts.status, parts.views, parts.search, hostTools, menu),
    showMessages(search) {
      for (const [id, each] of items) if (!isInBothViews(id)) each.hidden = search !== null;
      shownSearch.replaceWith(search ?? parts.search);
      shownSearch = search ?? parts.search;
    },
    showHostCommands(shown) {
      for (const [id, each] of [...buttons, ...further]) each.hidden = !shown.includes(id);
    },
    showRecordingState(state) {
      follow.hidden = pause.hidden = state === null;
      follow.ariaPressed = String(state?.following ?? false);
      pause.ariaPressed = String(state?.paused ?? false);
    },
    show(state) {
      item('hideIdle').ariaPressed = String(state.hideIdle);
      item('undo').disabled = !state.canUndo;
      item('redo').disabled = !state.canRedo;
      item('fitSelection').disabled = !state.canFitSelection;
    },
  };
}

function controlsOf<Id extends HostCommand, Entry>(
  entries: Readonly<Record<Id, Entry>>,
  create: (id: Id, entry: Entry) => HTMLElement,
): ReadonlyMap<HostCommand, HTMLElement> {
  return new Map((Object.keys(entries) as Id[]).map((id) => [id, create(id, entries[id])]));
}

function hostButton({ title, icon: name, isMain }: HostButton, run: () => void): HTMLElement {
  const attributes = { class: isMain ? 'primary' : null, title: t(title), 'aria-label': t(title), hidden: true };
  return button(attributes, run, icon(name), element('span', { class: 'words' }, t(title)));
}

function commandItem({ id, title, keys }: Command, run: (id: CommandId) => void): HTMLButtonElement {
  return menuItem({ 'data-command': id }, () => run(id), t(title), keys.length === 0 ? null : element('kbd', {}, keyLabel(keys[0])));
}
