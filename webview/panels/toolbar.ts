// The toolbar. CSS hides the button labels on narrow pages, and moves the buttons to a menu on very narrow ones.

import { t, translatable } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { type IconName, icon } from '../dom/icons.ts';
import { type Command, type CommandId, keyLabel } from '../input/commands.ts';

interface Tool {
  readonly id: CommandId;
  readonly icon: IconName;
  readonly label: string;
  /** Whether the button shows a state by being pressed. */
  readonly toggle?: boolean;
  /** Whether the button is only visible for a live trace. */
  readonly live?: boolean;
}

const tools: readonly Tool[] = [
  { id: 'fitAll', icon: 'fit', label: translatable('Whole run') },
  { id: 'fitSelection', icon: 'fitSelection', label: translatable('Zoom to selection') },
  { id: 'undo', icon: 'undo', label: translatable('Back') },
  { id: 'redo', icon: 'redo', label: translatable('Forward') },
  { id: 'follow', icon: 'follow', label: translatable('Follow'), toggle: true, live: true },
  { id: 'pause', icon: 'pause', label: translatable('Pause updates'), toggle: true, live: true },
  { id: 'hideIdle', icon: 'hide', label: translatable('Hide idle'), toggle: true },
  { id: 'legend', icon: 'legend', label: translatable('Legend') },
  { id: 'theme', icon: 'theme', label: translatable('Theme') },
  { id: 'help', icon: 'keys', label: translatable('Shortcuts') },
];

export interface Toolbar {
  readonly element: HTMLElement;
  /** @param title - the name of the run */
  setTitle(title: string): void;
  show(state: {
    readonly hideIdle: boolean;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    readonly canFitSelection: boolean;
  }): void;
  /** @param state - null hides the buttons for live traces */
  showRecordingState(state: { readonly following: boolean; readonly paused: boolean } | null): void;
}

export function createToolbar(search: HTMLElement, commands: readonly Command[], run: (id: CommandId) => void): Toolbar {
  const setMenuOpen = (isOpen: boolean): void => more.setAttribute('aria-expanded', String(bar.classList.toggle('open', isOpen)));
  const choose = (id: CommandId): void => {
    setMenuOpen(false);
    run(id);
  };
  const buttons = new Map(tools.map((tool) => [tool.id, createToolButton(tool, commands, choose)]));
  const more = button(
    { class: 'more', title: t('More'), 'aria-label': t('More'), 'aria-expanded': 'false' },
    () => setMenuOpen(!bar.classList.contains('open')),
    icon('more'),
  );
  const title = element('span', { class: 'run-title' });
  const bar = element(
    'header',
    { class: 'toolbar', role: 'toolbar', 'aria-label': t('Timeline') },
    title,
    search,
    element('span', { class: 'gap' }),
    more,
    element('div', { class: 'tools' }, ...buttons.values()),
  );
  bar.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || !bar.classList.contains('open')) return;
    event.stopPropagation();
    setMenuOpen(false);
    more.focus();
  });

  return {
    element: bar,
    setTitle(text) {
      title.textContent = text;
      title.title = text;
    },
    showRecordingState(state) {
      for (const { id } of tools.filter(({ live }) => live)) buttons.get(id)!.hidden = state === null;
      buttons.get('follow')!.setAttribute('aria-pressed', String(state?.following ?? false));
      buttons.get('pause')!.setAttribute('aria-pressed', String(state?.paused ?? false));
    },
    show(state) {
      buttons.get('hideIdle')!.setAttribute('aria-pressed', String(state.hideIdle));
      buttons.get('undo')!.disabled = !state.canUndo;
      buttons.get('redo')!.disabled = !state.canRedo;
      buttons.get('fitSelection')!.disabled = !state.canFitSelection;
    },
  };
}

function createToolButton(tool: Tool, commands: readonly Command[], run: (id: CommandId) => void): HTMLButtonElement {
  const command = commands.find(({ id }) => id === tool.id);
  const key = command?.keys[0];
  const tooltip = `${t(command?.title ?? tool.label)}${key === undefined ? '' : ` (${keyLabel(key)})`}`;
  const attributes = {
    title: tooltip,
    'aria-label': tooltip,
    'aria-pressed': tool.toggle === true ? 'false' : null,
    'data-command': tool.id,
    hidden: tool.live === true,
  };
  return button(attributes, () => run(tool.id), icon(tool.icon), element('span', { class: 'label' }, t(tool.label)));
}
