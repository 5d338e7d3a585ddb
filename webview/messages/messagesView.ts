// The Messages view: creates its parts, and connects them with the keyboard and the panel.

import { t, translatable } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { element } from '../dom/element.ts';
import { type CommandId, keyLabel } from '../input/commands.ts';
import { keyName } from '../input/keyboard.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { DiagramCanvas } from './diagramCanvas.ts';
import { createDiagramTools, type DiagramTools } from './diagramCommands.ts';
import { DiagramControl } from './diagramControl.ts';
import type { DiagramCommandId } from './diagramKeys.ts';
import { diagramPage } from './diagramPanel.ts';
import { exportButtons } from './exportButtons.ts';
import { fieldSection } from './fieldSection.ts';
import { createMoreButtons } from './moreButtons.ts';
import { createNodeMenus } from './nodeMenus.ts';
import { nodeOffer } from './nodeOffer.ts';
import { withPendingArrows } from './pendingArrows.ts';
import { createRunStrip } from './runStrip.ts';
import { createSimulationMenu } from './simulationMenu.ts';
import { withSimulation } from './simulationPanel.ts';

export interface MessagesView {
  readonly element: HTMLElement;
  readonly diagram: HTMLElement;
  readonly control: DiagramControl;
  paint(): void;
  exportButtons(): readonly HTMLElement[];
  run(command: DiagramCommandId): void;
  stopPlaying(): void;
}

/** The commands of the timeline that also apply here. */
const sharedCommands: readonly CommandId[] = ['nextFinding', 'previousFinding', 'pause', 'lookCloser', 'share', 'compare', 'theme', 'help'];
const menuKeys = ['Escape', 'ArrowUp', 'ArrowDown'];
const hints: readonly (readonly [keys: string, action: string])[] = [
  ['ArrowLeft ArrowRight', translatable('step')],
  ['[ ]', translatable('follow causes')],
  ['w s', translatable('zoom')],
  ['Enter', translatable('line')],
  ['t', translatable('timeline')],
  ['l', translatable('legend')],
];

export function createMessagesView(parts: ViewParts, theme: CurrentTheme, showTimeline: () => void): MessagesView {
  const { context } = parts;
  const canvas = new DiagramCanvas(theme);
  const isRunning = (): boolean => parts.live.updates?.state.live === true;
  const control = new DiagramControl(context.source, () => canvas.columns, isRunning, context.onError);
  const { editor, simulation } = context.host;
  const showMenus = createNodeMenus(canvas.overlay, (action, start) => editor?.actOnNode(action, start));
  const tools = createDiagramTools(parts, control, canvas, showTimeline);
  const page = element('div', { class: 'page' });
  const keys = hints.map(([each, action]) => element('li', {}, element('kbd', {}, each.split(' ').map(keyLabel).join(' ')), t(action)));
  const footer = element('div', { class: 'footer' }, element('ul', {}, ...keys));
  const offer = element('div', { class: 'node-offer' });
  const stage = element(
    'div',
    { class: 'stage' },
    tools.bar,
    offer,
    createRunStrip(control),
    createMoreButtons(control),
    canvas.element,
    footer,
  );
  const root = element(
    'section',
    { class: 'workspace messages', 'aria-label': t('Messages') },
    stage,
    element('div', { class: 'panel' }, page),
  );
  const paintNow = (): void => canvas.paint(withPendingArrows(control.store.get(), simulation?.steps.get().state?.pending ?? []));
  const paint = (): void => context.frames.request(paintNow);
  const actions = createStoryActions(context);
  const showPage = (): void => afterPress(page, fillPage);
  const fillPage = (): void =>
    updatePage(
      page,
      ...withSimulation(
        diagramPage(control, context.store.get().story, actions, parts.trace.overview.isAboutMessages === true),
        control,
        simulation,
      ),
      fieldSection(() => parts.trace.overview.fields, editor, parts.trace.overview.unmatchedOptions),
    );
  control.store.subscribe((now, before) => {
    paint();
    if (!offer.hasChildNodes()) offer.append(...nodeOffer(parts.trace.overview.suggestedNodes, editor));
    const { nodes = [], starts = [] } = editor !== null && isRunning() && !now.diagram?.simulation ? (now.diagram ?? {}) : {};
    showMenus(nodes.map((name, row) => ({ name, start: starts[row] })));
    if (now.diagram !== before.diagram || now.focus !== before.focus) showPage();
    if (now.focus === null || (now.focus.event === before.focus?.event && now.focus.title === before.focus.title)) return;
    canvas.scrollToRow(now, now.focus.row);
    context.announcer.announce([`${now.focus.title}.`, ...now.focus.sentences].join(' '));
  });
  if (simulation !== undefined) root.append(createSimulationMenu(canvas, control, simulation));
  simulation?.steps.subscribe(() => {
    showPage();
    paint();
  });
  canvas.listen(control, tools.reveal);
  canvas.element.addEventListener('scroll', paint);
  new ResizeObserver(() => {
    paintNow();
    if (canvas.element.clientWidth > 0) control.refit();
  }).observe(canvas.element);
  listenToKeys(parts, root, canvas.element, tools);
  return {
    element: root,
    diagram: canvas.element,
    control,
    paint,
    exportButtons: () => exportButtons(parts, control, canvas),
    run: (command) => tools.commands.find(({ id }) => id === command)!.run(),
    stopPlaying: tools.stopPlaying,
  };
}

/** Before the timeline, which must not act while it is covered. */
function listenToKeys({ panels }: ViewParts, root: HTMLElement, diagram: HTMLElement, { commands }: DiagramTools): void {
  const onKey = (event: KeyboardEvent): void => {
    const target = event.target instanceof Element ? event.target : document.body;
    if (!root.checkVisibility() || target.closest('input[type=search], textarea, dialog[open], :popover-open') !== null) return;
    const name = keyName(event);
    // The focus stays on the button that has opened a menu.
    if (menuKeys.includes(name) && document.querySelector('.menu:popover-open') !== null) return;
    const own = commands.find(
      ({ keys, scope }) => keys.includes(name) && (scope === 'page' || target === diagram || target === document.body),
    );
    if (own !== undefined || panels.commands.some(({ id, keys }) => keys.includes(name) && !sharedCommands.includes(id)))
      event.stopPropagation();
    if (own === undefined) return;
    event.preventDefault();
    own.run();
  };
  document.addEventListener('keydown', onKey, { capture: true });
}
