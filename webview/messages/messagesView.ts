// The Messages view: creates its parts, and connects them with the panel.

import type { DiagramFocus } from '../../src/protocol/diagramFocus.ts';
import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { afterPress } from '../dom/afterPress.ts';
import { updatePage } from '../dom/disclosure.ts';
import { type Child, element } from '../dom/element.ts';
import { createTabs } from '../dom/tabs.ts';
import { type CommandId, tooltipOf } from '../input/commands.ts';
import { createDetailsBar, type DetailsBar } from '../panels/detailsBar.ts';
import { runSummary } from '../panels/detailsSummary.ts';
import { createAxisChoice } from '../panels/header/axisChoice.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import { currentStory, hasOtherStory } from '../state/currentStory.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { DiagramCanvas } from './diagramCanvas.ts';
import { createDiagramTools } from './diagramCommands.ts';
import { DiagramControl, type DiagramState } from './diagramControl.ts';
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
  /** Takes the place of the timeline's search in the header. */
  readonly search: HTMLElement;
  /** Empty until the timeline lends its own content. */
  readonly timePage: HTMLElement;
  readonly control: DiagramControl;
  paint(): void;
  exportButtons(): readonly HTMLElement[];
  /** Ignores the commands of the timeline. */
  run(command: CommandId): void;
  stopPlaying(): void;
}

export function createMessagesView(parts: ViewParts, theme: CurrentTheme): MessagesView {
  const { context } = parts;
  const canvas = new DiagramCanvas(theme);
  const isRunning = (): boolean => parts.live.updates?.state.live === true;
  const control = new DiagramControl(context.source, () => canvas.columns, isRunning, context.onError);
  const { editor, simulation } = context.host;
  const showMenus = createNodeMenus(canvas.overlay, (action, start) => editor?.actOnNode(action, start));
  const { panel, timePage, details, showPages } = createPanel(parts, control);
  const tools = createDiagramTools(parts, control, canvas, details.toggle);
  // The line of findings is above both views, and opens the details of both.
  const { bar } = parts.panels.side;
  details.restore(bar.capture());
  bar.onOpen(() => details.restore(bar.capture()));
  // The steps of a simulation are chosen in the details.
  if (simulation?.steps.get().state) details.open();
  const axis = createAxisChoice(tooltipOf('axis', parts.panels.commands), () => tools.actions.axis?.());
  tools.bar.prepend(axis.element);
  tools.bar.append(createMoreButtons(control));
  const offer = element('div', { class: 'node-offer' });
  const warnings = element('div', { class: 'diagram-warnings', role: 'note' });
  const stage = element('div', { class: 'stage' }, tools.bar, warnings, offer, createRunStrip(control, parts.trace), canvas.element);
  const root = element('section', { class: 'workspace messages', 'aria-label': t('Messages') }, stage, details.element, panel);
  const paintNow = (): void => canvas.paint(withPendingArrows(control.store.get(), simulation?.steps.get().state?.pending ?? []));
  const paint = (): void => context.frames.request(paintNow);
  control.store.subscribe((now, before) => {
    paint();
    axis.show(now.options.axis);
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
  simulation?.steps.subscribe((now, before) => {
    if (now.state && !before.state) details.open();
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
    search: tools.search,
    timePage,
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
  readonly timePage: HTMLElement;
  readonly details: DetailsBar;
  showPages(): void;
}

type TabName = 'story' | 'timeSpent' | 'event' | 'names';

/** The tab Findings has the story of the run, Selection the selected event, and Messages the names and values. */
function createPanel({ context, trace }: ViewParts, control: DiagramControl): Panel {
  const { editor, simulation } = context.host;
  const actions = createStoryActions(context);
  const [story, timeSpent, event, names] = [false, true, true, true].map((hidden) => element('div', { class: 'page', hidden }));
  const turnTo = (tab: TabName): void => {
    tabs.select(tab);
    for (const [name, page] of Object.entries({ story, timeSpent, event, names })) page.hidden = name !== tab;
    showPages();
  };
  const tabs = createTabs(
    { story: [t('Findings'), story], timeSpent: [t('Time'), timeSpent], event: [t('Selection'), event], names: [t('Messages'), names] },
    turnTo,
  );
  tabs.setDisabled('event', true);
  control.store.subscribe(({ focus }, before) => {
    tabs.setDisabled('event', focus === null);
    if (focus !== null && focus.timeNs !== before.focus?.timeNs) turnTo('event');
    if (focus === null && !event.hidden) turnTo('story');
  });
  const pageOf = (state: DiagramState): readonly Child[] => {
    const page = diagramPage(state, control, context.store.get().story, actions, trace.overview);
    return withSimulation(withSilence(page, state, actions), state, control, simulation);
  };
  const fields = (): Child => fieldSection(trace.overview.fields, editor, trace.overview.unmatchedOptions);
  const panel = element('div', { class: 'panel', tabindex: 0, role: 'group', 'aria-label': t('Details') }, story, timeSpent, event, names);
  const details = createDetailsBar(panel, tabs.element);
  const showEvents = (): void => {
    const state = control.store.get();
    // Both pages have the controls of a simulation, so only one of them exists at a time.
    const [filled, emptied] = event.hidden ? [story, event] : [event, story];
    const hadFocus = emptied.matches(':focus-within');
    emptied.replaceChildren();
    updatePage(filled, ...pageOf(event.hidden ? { ...state, focus: null } : state));
    if (hadFocus) panel.focus({ preventScroll: true });
  };
  const showSummary = (): void => {
    const { focus } = control.store.get();
    const run = currentStory(context.store.get());
    const ofRun = run === null ? '' : runSummary(run);
    details.showSummary([element('span', {}, focus === null ? ofRun : focusText(focus))]);
  };
  context.store.subscribe((now, before) => hasOtherStory(now, before) && showSummary());
  function showPages(): void {
    tabs.setCount('story', formatCount(context.store.get().story?.findingCount ?? 0));
    tabs.setCount('names', formatCount(countShownMessages(control.store.get().diagram?.names ?? [])));
    showSummary();
    afterPress(panel, showEvents);
    afterPress(names, () => updatePage(names, nameSection(control), fields()));
  }
  return { panel, timePage: timeSpent, details, showPages };
}
