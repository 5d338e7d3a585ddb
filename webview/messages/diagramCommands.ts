// The commands of the Messages view, with their actions and buttons.

import { launcherKey } from '../../src/layout/diagram/diagram.ts';
import type { Move } from '../../src/protocol/diagramFocus.ts';
import { formatCount } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { icon, iconButton } from '../dom/icons.ts';
import { type CommandId, type DiagramCommandId, tooltipOf } from '../input/commands.ts';
import { searchFrame } from '../panels/search/searchBox.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import type { CurrentTrace } from '../view/currentTrace.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { createClockChoice } from './clockChoice.ts';
import type { DiagramCanvas } from './diagramCanvas.ts';
import type { DiagramControl } from './diagramControl.ts';
import { showLegend } from './diagramLegend.ts';

interface DiagramTools {
  readonly bar: HTMLElement;
  /** Belongs into the header. */
  readonly search: HTMLElement;
  readonly actions: Readonly<Partial<Record<CommandId, () => void>>>;
  reveal(): void;
  stopPlaying(): void;
}

const playStepMs = 600;

export function createDiagramTools(
  { context, theme, trace }: ViewParts,
  control: DiagramControl,
  canvas: DiagramCanvas,
  togglePanel: () => void,
): DiagramTools {
  const { store } = control;
  const step = (move: Move) => (): void => void control.step(move);
  const player = createPlayer(control);
  const find = createFindField(context, trace, control, canvas);
  const toggleFolds = (): void =>
    void control.reload({ folds: !store.get().options.folds || store.get().options.unfolded.length > 0, unfolded: [] });
  const reveal = (): void => {
    const source = store.get().focus?.source;
    if (source) context.links.reveal(source);
    else if (store.get().focus !== null) context.announcer.showToast(t('The line of this event was not recorded.'));
  };
  const zoom =
    (factor: number, fallback = 0.5) =>
    (): void => {
      const { focus, range } = store.get();
      const fraction = focus === null ? Number.NaN : (focus.x - range.fromX) / (range.toX - range.fromX);
      control.zoom(factor, fraction >= 0 && fraction <= 1 ? fraction : fallback);
    };
  const toggleOutput = (): void => void control.reload({ showsOutput: !store.get().options.showsOutput });
  const clocks = createClockChoice(context, control, canvas, (factor) => zoom(factor, 0)());
  const actions: Readonly<Record<DiagramCommandId, () => void>> = {
    next: step('next'),
    previous: step('previous'),
    above: step('above'),
    below: step('below'),
    cause: step('cause'),
    effect: step('effect'),
    play: player.toggle,
    reveal,
    panel: togglePanel,
    fold: toggleFolds,
    output: toggleOutput,
    clocks: clocks.toggle,
    axis: () => void control.reload({ axis: store.get().options.axis === 'real' ? 'logical' : 'real' }),
    zoomIn: zoom(1 / 1.5),
    zoomOut: zoom(1.5),
    panLeft: () => control.pan(-0.1),
    panRight: () => control.pan(0.1),
    pageLeft: () => control.pan(-0.9),
    pageRight: () => control.pan(0.9),
    fitAll: zoom(Number.POSITIVE_INFINITY),
    follow: () => void control.follow(),
    search: () => find.focus(),
    clear: () => control.clearSelection(),
    legend: () => showLegend(theme.colors),
  };
  const outlined = { class: 'outlined' };
  const folds = button({ ...outlined, title: tooltipOf('fold') }, toggleFolds, t('Fold'));
  const output = button({ ...outlined, title: tooltipOf('output') }, toggleOutput, t('Output'));
  store.subscribe(({ options }) => {
    output.ariaPressed = String(options.showsOutput);
    folds.ariaPressed = String(options.folds && options.unfolded.length === 0);
    folds.disabled = options.axis === 'real';
  });
  const steps = [
    iconButton('previous', t('Previous event'), step('previous'), outlined),
    player.button,
    iconButton('expand', t('Next event'), step('next'), outlined),
  ];
  store.subscribe(({ diagram }) => {
    for (const each of steps) each.toggleAttribute('disabled', diagram?.nodes.length === 0);
  });
  const group = (...buttons: readonly HTMLElement[]): HTMLElement => element('div', { class: 'segments', role: 'group' }, ...buttons);
  const bar = element(
    'div',
    { class: 'diagram-tools' },
    folds,
    output,
    clocks.element,
    createLauncherButton(control),
    createAcknowledgementButton(control),
    group(...steps),
  );
  return { bar, search: searchFrame(find), actions, reveal, stopPlaying: player.stop };
}

/** It is there only if the run has acknowledgements, and says how many. */
function createAcknowledgementButton(control: DiagramControl): HTMLElement {
  const namesNow = () => control.store.get().diagram?.names.filter(({ isAcknowledgement }) => isAcknowledgement) ?? [];
  const isPressed = (): boolean => namesNow().every(({ isHidden }) => !isHidden);
  const toggle = (): void => {
    const keys = namesNow().map(({ key }) => key);
    const others = control.store.get().options.toggled.filter((key) => !keys.includes(key));
    void control.reload({ toggled: isPressed() ? others : [...others, ...keys] });
  };
  const own = button({ class: 'outlined', hidden: true, title: t('Show or hide the replies that only acknowledge a request') }, toggle);
  control.store.subscribe(({ diagram }, before) => {
    if (diagram === before.diagram) return;
    const count = namesNow().reduce((sum, each) => sum + each.count, 0);
    own.hidden = count === 0;
    own.ariaPressed = String(isPressed());
    own.textContent = t('Acknowledgements ({0})', formatCount(count));
  });
  return own;
}

/** It is there only if a node only starts and stops the others. */
function createLauncherButton(control: DiagramControl): HTMLElement {
  const title = t('This node only starts and stops the others');
  const own = button({ class: 'link', hidden: true, title }, () => void control.toggleName(launcherKey));
  control.store.subscribe(({ diagram, options }, before) => {
    if (diagram === before.diagram) return;
    const name = diagram?.launcher ?? '';
    own.hidden = name === '';
    own.textContent = options.toggled.includes(launcherKey) ? t('Hide the launcher {0}', name) : t('Show the launcher {0}', name);
  });
  return own;
}

/** Moves the cut through the run, one event at a time. */
function createPlayer(control: DiagramControl): { readonly button: HTMLElement; toggle(): void; stop(): void } {
  let timer: ReturnType<typeof setInterval> | undefined;
  const setPlaying = (isPlaying: boolean): void => {
    clearInterval(timer);
    timer = isPlaying ? setInterval(advance, playStepMs) : undefined;
    play.ariaPressed = String(isPlaying);
    play.replaceChildren(icon(isPlaying ? 'pause' : 'play'));
    if (isPlaying) advance();
  };
  const advance = (): void => void control.step('next').then((hasMoved) => hasMoved || setPlaying(false));
  const toggle = (): void => setPlaying(timer === undefined);
  const play = iconButton('play', t('Play or pause'), toggle, { class: 'outlined', 'aria-pressed': 'false' });
  return { button: play, toggle, stop: () => setPlaying(false) };
}

function createFindField(
  { announcer, onError }: ViewContext,
  trace: CurrentTrace,
  control: DiagramControl,
  canvas: DiagramCanvas,
): HTMLInputElement {
  const field = element('input', {
    type: 'search',
    maxlength: 200,
    placeholder: t('Search'),
    'aria-label': t('Find a name, node or mark'),
  });
  field.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape') canvas.element.focus();
    const text = field.value.trim();
    if (key !== 'Enter' || text === '') return;
    control.find(text).then((isFound) => isFound || announcer.showToast(noMatchText(trace, text)), onError);
  });
  return field;
}

function noMatchText({ overview }: CurrentTrace, text: string): string {
  return overview.excerpt === null ? t('No event matches {0}', text) : t('No event in the loaded part of this run matches {0}', text);
}
