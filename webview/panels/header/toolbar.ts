// The header: the status of the run, the controls of a live trace, the switches, the search field, the main commands and a menu with the rest.

import { t, translatable } from '../../../src/text/translate.ts';
import { button, type Child, element } from '../../dom/element.ts';
import { icon, iconButton } from '../../dom/icons.ts';
import { handleMenuKey } from '../../dom/menuKeys.ts';
import type { HostCommand } from '../../host/host.ts';
import { type Command, type CommandId, isInBothViews, keyLabel, tooltipOf } from '../../input/commands.ts';

/** On a narrow page, these are in the menu. */
const mainCommands: readonly (readonly [CommandId, string])[] = [
  ['compare', translatable('Compare…')],
  ['share', translatable('Export…')],
  ['help', translatable('Keys')],
];

const menuGroups: readonly (readonly CommandId[])[] = [
  ['measure', 'note'],
  ['fitAll', 'fitSelection', 'undo', 'redo'],
  ['fold', 'table', 'hideIdle', 'panel', 'legend', 'theme'],
];

/** `hasWords`: whether the title is beside the icon, if the page is wide enough. */
const hostCommands: Readonly<Record<HostCommand, { readonly title: string; readonly hasWords: boolean }>> = {
  stop: { title: translatable('Stop'), hasWords: false },
  restart: { title: translatable('Restart'), hasWords: true },
  runAgain: { title: translatable('Run Again'), hasWords: true },
  recordMore: { title: translatable('Record More…'), hasWords: true },
  findFailure: { title: translatable('Find a Failure'), hasWords: true },
  maximize: { title: translatable('Maximize or Restore'), hasWords: false },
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
  showMessagesShown(isShown: boolean): void;
  /** @param state - null hides the buttons for live traces */
  showRecordingState(state: { readonly following: boolean; readonly paused: boolean } | null): void;
}

type Run = (id: CommandId) => void;

export function createToolbar(
  status: HTMLElement,
  switches: readonly HTMLElement[],
  search: HTMLElement,
  commands: readonly Command[],
  run: Run,
  runInHost: (command: HostCommand) => void,
): Toolbar {
  const commandOf = (id: CommandId): Command => commands.find((command) => command.id === id)!;
  const follow = toolButton(commandOf('follow'), run, t('Follow'));
  const pause = toolButton(commandOf('pause'), run, t('Freeze'));
  const live = element('div', { class: 'live-tools', hidden: true }, follow, pause);
  const main = element('div', { class: 'tools' }, ...mainCommands.map(([id, label]) => toolButton(commandOf(id), run, t(label))));
  const groups = [mainCommands.map(([id]) => id), ...menuGroups].map((ids) =>
    ids.flatMap((id) => commands.filter((command) => command.id === id)),
  );
  const menu = createMenu(groups, run);
  const hostButtons = (Object.keys(hostCommands) as HostCommand[]).map((id) => [id, hostButton(id, runInHost)] as const);
  const hostTools = element('div', { class: 'host-tools', hidden: true }, ...hostButtons.map(([, each]) => each));
  return {
    showMessagesShown(isShown) {
      for (const { id } of groups.flat()) menu.item(id).hidden = isShown && !isInBothViews(id);
    },
    element: element(
      'header',
      { class: 'toolbar' },
      status,
      // These change when the program ends, which moves all that is at their left.
      live,
      main,
      hostTools,
      ...switches,
      search,
      menu.element,
    ),
    showHostCommands(shown) {
      hostTools.hidden = shown.length === 0;
      for (const [id, each] of hostButtons) each.hidden = !shown.includes(id);
    },
    showRecordingState(state) {
      live.hidden = state === null;
      follow.ariaPressed = String(state?.following ?? false);
      pause.ariaPressed = String(state?.paused ?? false);
    },
    show(state) {
      menu.item('hideIdle').ariaPressed = String(state.hideIdle);
      menu.item('undo').disabled = !state.canUndo;
      menu.item('redo').disabled = !state.canRedo;
      menu.item('fitSelection').disabled = !state.canFitSelection;
    },
  };
}

function hostButton(id: HostCommand, run: (command: HostCommand) => void): HTMLButtonElement {
  const { title, hasWords } = hostCommands[id];
  const created = iconButton(id === 'restart' ? 'runAgain' : id, t(title), () => run(id), { class: 'outlined' });
  if (hasWords) created.append(element('span', { class: 'words' }, t(title)));
  return created;
}

function toolButton(command: Command, run: Run, ...content: readonly Child[]): HTMLButtonElement {
  const { id } = command;
  return button({ class: 'outlined', title: tooltipOf(id, [command]), 'data-command': id }, () => run(id), ...content);
}

interface Menu {
  readonly element: HTMLElement;
  item(id: CommandId): HTMLButtonElement;
}

/** The menu of the header: a button that opens groups of commands with their keys. */
function createMenu(groups: readonly (readonly Command[])[], run: (id: CommandId) => void): Menu {
  const list = element('div', { class: 'menu', id: 'menu', popover: 'auto' });
  const items = new Map<CommandId, HTMLButtonElement>();
  for (const { id, title, keys } of groups.flat()) {
    const choose = (): void => {
      list.hidePopover();
      run(id);
    };
    items.set(id, button({ 'data-command': id }, choose, t(title), keys.length === 0 ? null : element('kbd', {}, keyLabel(keys[0]))));
  }
  const item = (id: CommandId): HTMLButtonElement => items.get(id)!;
  list.append(...groups.map((group) => element('div', {}, ...group.map(({ id }) => item(id)))));
  const opener = element('button', { class: 'outlined', popovertarget: list.id, title: t('More'), 'aria-label': t('More') }, icon('more'));
  const menu = element('div', { class: 'more' }, opener, list);
  menu.addEventListener('keydown', (event) => handleMenuKey(list, event));
  return { element: menu, item };
}
