// The Messages view: creates its parts, and connects them with the panel.

import type { DiagramFocus } from '../../src/protocol/diagramFocus.ts';
import { formatCount } from '../../src/text/format.ts';
import { t, translatable } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { type Child, element } from '../dom/element.ts';
import { createTabs } from '../dom/tabs.ts';
import { type CommandId, keyLabel } from '../input/commands.ts';
import { createDetailsBar, type DetailsBar } from '../panels/detailsBar.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { DiagramCanvas } from './diagramCanvas.ts';
import { createDiagramTools } from './diagramCommands.ts';
import { DiagramControl } from './diagramControl.ts';
import { countShownMessages, diagramPage, nameSection } from './diagramPanel.ts';
import { exportButtons } from './exportButtons.ts';
import { fieldSection } from './fieldSection.ts';
import { createMoreButtons } from './moreButtons.ts';
import { createNodeMenus } from './nodeMenus.ts';
import { lacksNodes, nodeOffer } from './nodeOffer.ts';
import { withPendingArrows } from './pendingArrows.ts';
import { createRunStrip } from './runStrip.ts';
import { withSilence } from './silenceSection.ts';
import { createSimulationMenu } from './simulationMenu.ts';
import { withSimulation } from './simulationPanel.ts';

export interface MessagesView {
  readonly element: HTMLElement;
  readonly diagram: HTMLElement;
  readonly control: DiagramControl;
  paint(): void;
  exportButtons(): readonly HTMLElement[];
  /** Ignores the commands of the timeline. */
  run(command: CommandId): void;
  stopPlaying(): void;
}

const hints: readonly (readonly [keys: string, action: string])[] = [
  ['ArrowLeft ArrowRight', translatable('step')],
  ['[ ]', translatable('follow causes')],
  ['w s', translatable('zoom')],
  ['Enter', translatable('line')],
  ['t', translatable('lanes')],
  ['l', translatable('legend')],
];

export function createMessagesView(parts: ViewParts, theme: CurrentTheme): MessagesView {
  const { context } = parts;
  const canvas = new DiagramCanvas(theme);
  const isRunning = (): boolean => parts.live.updates?.state.live === true;
  const control = new DiagramControl(context.source, () => canvas.columns, isRunning, context.onError);
  const { editor, simulation } = context.host;
  const showMenus = createNodeMenus(canvas.overlay, (action, start) => editor?.actOnNode(action, start));
  const { panel, details, showPages } = createPanel(parts, control);
  const tools = createDiagramTools(parts, control, canvas, details.toggle);
  // The faults and the steps of a simulation are chosen in the details.
  if (parts.trace.overview.isSimulated) details.open();
  const keys = hints.map(([each, action]) => element('li', {}, element('kbd', {}, each.split(' ').map(keyLabel).join(' ')), t(action)));
  const footer = element('div', { class: 'footer' }, element('ul', {}, ...keys));
  const offer = element('div', { class: 'node-offer' });
  const warnings = element('div', { class: 'diagram-warnings', role: 'note' });
  const stage = element(
    'div',
    { class: 'stage' },
    tools.bar,
    warnings,
    offer,
    createRunStrip(control, parts.trace),
    createMoreButtons(control),
    canvas.element,
    footer,
  );
  const root = element('section', { class: 'workspace messages', 'aria-label': t('Messages') }, stage, details.element, panel);
  const paintNow = (): void => canvas.paint(withPendingArrows(control.store.get(), simulation?.steps.get().state?.pending ?? []));
  const paint = (): void => context.frames.request(paintNow);
  control.store.subscribe((now, before) => {
    paint();
    warnings.textContent = now.diagram?.warnings.join(' ') ?? '';
    if (!offer.hasChildNodes() && !warnings.hasChildNodes() && lacksNodes(now.diagram, parts.trace.overview))
      offer.append(...nodeOffer(editor));
    const { nodes = [], starts = [] } = editor !== null && isRunning() && !now.diagram?.simulation ? (now.diagram ?? {}) : {};
    showMenus(nodes.map((name, row) => ({ name, start: starts[row] })));
    if (now.diagram !== before.diagram || now.focus !== before.focus) showPages();
    if (now.focus === null || (now.focus.event === before.focus?.event && now.focus.title === before.focus.title)) return;
    canvas.scrollToRow(now, now.focus.row);
    context.announcer.announce(focusText(now.focus));
  });
  if (simulation !== undefined) root.append(createSimulationMenu(canvas, control, simulation));
  simulation?.steps.subscribe(() => {
    showPages();
    paint();
  });
  canvas.listen(control, tools.reveal);
  canvas.element.addEventListener('scroll', paint);
  new ResizeObserver(() => {
    paintNow();
    if (canvas.element.clientWidth > 0) control.refit();
  }).observe(canvas.element);
  return {
    element: root,
    diagram: canvas.element,
    control,
    paint,
    exportButtons: () => exportButtons(parts, control, canvas),
    run: (command) => tools.actions[command]?.(),
    stopPlaying: tools.stopPlaying,
  };
}

function focusText(focus: DiagramFocus): string {
  return [`${focus.title}.`, ...focus.sentences].join(' ');
}

interface Panel {
  readonly panel: HTMLElement;
  readonly details: DetailsBar;
  showPages(): void;
}

/** The tab Events has the selected event or else the story of the run, and the tab Messages has the names and values. */
function createPanel({ context, trace }: ViewParts, control: DiagramControl): Panel {
  const { editor, simulation } = context.host;
  const actions = createStoryActions(context);
  const [events, names] = [element('div', { class: 'page' }), element('div', { class: 'page', hidden: true })];
  const turnTo = (tab: 'events' | 'names'): void => {
    tabs.select(tab);
    events.hidden = tab !== 'events';
    names.hidden = tab !== 'names';
  };
  const tabs = createTabs({ events: [t('Events'), events], names: [t('Messages'), names] }, turnTo);
  control.store.subscribe(({ focus }, before) => focus !== null && focus.timeNs !== before.focus?.timeNs && turnTo('events'));
  const eventPage = (): readonly Child[] => {
    const page = diagramPage(control, context.store.get().story, actions, trace.overview);
    return withSimulation(withSilence(page, control.store.get(), actions), control, simulation);
  };
  const fields = (): Child => fieldSection(trace.overview.fields, editor, trace.overview.unmatchedOptions);
  const panel = element('div', { class: 'panel' }, tabs.element, events, names);
  const details = createDetailsBar(panel);
  const showEvents = (): void => {
    updatePage(events, ...eventPage());
    const { focus } = control.store.get();
    const summary = focus === null ? events.querySelector('.headline')?.textContent : focusText(focus);
    details.showSummary([element('span', {}, summary ?? '')]);
  };
  return {
    panel,
    details,
    showPages() {
      tabs.setCount('names', formatCount(countShownMessages(control.store.get().diagram?.names ?? [])));
      afterPress(events, showEvents);
      afterPress(names, () => updatePage(names, nameSection(control), fields()));
    },
  };
}
