// Entry point of the timeline in a VS Code webview: requests trace data from the extension, and opens source files in the editor.

import { connect, type TimelineClient } from '../src/protocol/channel.ts';
import type { EditorMessage, ViewMessage } from '../src/protocol/editorMessages.ts';
import { unpackNumbers } from '../src/protocol/jsonNumbers.ts';
import type { LiveSource } from '../src/protocol/liveSource.ts';
import { editorWording } from '../src/text/editorWording.ts';
import { setLocale, type Translations, t } from '../src/text/translate.ts';
import { addDebugView, type ShowDebugState } from './debug/debugView.ts';
import { addRecordingCursor, type ShowCursor } from './debug/recordingCursor.ts';
import { button, replaceChildren } from './dom/element.ts';
import type { ViewHost } from './host/host.ts';
import { reportReady } from './host/reportReady.ts';
import { type Arrangement, type PersistedState, readStoredView } from './host/savedView.ts';
import { createSimulationHost } from './host/simulationHost.ts';
import { showFault } from './messages/showFault.ts';
import { createSinceLastRun } from './panels/run/sinceLastRun.ts';
import { debugSelection } from './panels/selection/debugRecording.ts';
import { errorState, progressState, startingState } from './panels/states.ts';
import type { ViewContext } from './panels/viewContext.ts';
import { startView } from './start/startView.ts';
import { followAppearance } from './theme/appearance.ts';
import { showOrder } from './view/showOrder.ts';
import { showCompleteExcerpt } from './view/showTrace.ts';

/** VS Code's webview API. `acquireVsCodeApi` may be called only once. */
interface EditorApi {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: unknown): void;
}
declare function acquireVsCodeApi(): EditorApi;

const editor = acquireVsCodeApi();
const root = document.getElementById('root')!;
const post = (message: ViewMessage): void => editor.postMessage(message);
const simulation = createSimulationHost(post);
const sinceLastRun = createSinceLastRun(() => post({ kind: 'compareWithLast' }));
/** The message listener of each open channel. */
const channels = new Map<number, (message: unknown) => void>();
let lastChannel = 0;
/** The channel of the current view. */
let current: Channel | null = null;
/** The current view; null until a trace is opened. */
let view: Promise<View> | null = null;
/** The newest state that is not saved yet. */
let unsaved: HandOver | null = null;
/** The last arrangement without its zoom, as JSON. */
let lastLayout = '';

interface View {
  readonly parts: Awaited<ReturnType<typeof startView>>;
  readonly showDebugState: ShowDebugState;
  readonly showCursor: ShowCursor;
}

interface HandOver extends PersistedState {
  readonly arrangement: Arrangement;
}

interface Channel {
  readonly client: TimelineClient;
  close(): void;
}

/** Opens a channel with its own timeline source in the extension. */
function openChannel(): Channel {
  const channel = ++lastChannel;
  const client = connect({
    post: (message) => post({ kind: 'request', channel, message }),
    listen: (listener) => channels.set(channel, listener),
  });
  // `open` normally transfers the trace's bytes. Here the extension already has them. Later requests wait for it, and share its error.
  client.open(new ArrayBuffer(0)).catch(() => undefined);
  return {
    client,
    close() {
      client.close(t('The trace was reopened.'));
      channels.delete(channel);
      post({ kind: 'close', channel });
    },
  };
}

/**
 * Saves at most ten times a second, because a live trace or a zoom changes the state without a pause. The rest of the arrangement is
 * saved at once, because the page may be closed next.
 */
function saveView(savedView: HandOver['savedView'], arrangement: Arrangement): void {
  if (unsaved === null) setTimeout(handOver, 100);
  unsaved = { savedView, arrangement };
  const layout = JSON.stringify({ ...arrangement, zoom: null });
  if (layout !== lastLayout) handOver();
  lastLayout = layout;
}

function handOver(): void {
  if (unsaved === null) return;
  editor.setState({ savedView: unsaved.savedView } satisfies PersistedState);
  post({ kind: 'handOver', view: JSON.stringify(unsaved) });
  unsaved = null;
}

function takeOver({ handedOver, live, canStop }: EditorMessage & { kind: 'opened' }): Pick<ViewHost, 'savedView' | 'arrangement'> {
  const last = handedOver && (JSON.parse(handedOver.view) as HandOver);
  // The view in the panel keeps one state for all traces that it shows.
  const stored = document.body.classList.contains('in-panel') ? null : readStoredView(editor.getState());
  const savedView = handedOver?.isSameTrace ? last!.savedView : stored;
  const keepsZoom = handedOver?.isSameTrace || (stored === null && (live || canStop));
  return { savedView, arrangement: last ? { ...last.arrangement, ...(!keepsZoom && { zoom: null }) } : undefined };
}

function createEditorHost(live: LiveSource | null, opened: EditorMessage & { kind: 'opened' }): ViewHost {
  const { notes: savedNotes, canStop, origin } = opened;
  return {
    ...takeOver(opened),
    async revealSource(location) {
      post({ kind: 'reveal', location });
      return null;
    },
    async copy(text) {
      post({ kind: 'copy', text });
    },
    // F1 opens the Command Palette.
    keys: { help: ['?'] },
    doubleClick: 'source',
    saveView,
    savedNotes,
    saveNote: async (change) => post({ kind: 'saveNote', change }),
    sharing: { linkTo: () => null, saveFile: (shared) => post({ kind: 'share', view: shared }), onView: () => undefined },
    saveSvg: (text) => post({ kind: 'saveSvg', text }),
    savePng: (base64) => post({ kind: 'savePng', base64 }),
    openCpuProfile: (text) => post({ kind: 'openCpuProfile', text }),
    compare: () => post({ kind: 'compare' }),
    lookCloser: () => post({ kind: 'lookCloser' }),
    findHolders: (pids) => post({ kind: 'findHolders', pids }),
    editor: {
      canStop,
      origin,
      exportFormats: () => post({ kind: 'exportFormats' }),
      run: (kind) => post({ kind }),
      runWithVariables: (further) => post({ kind: 'runWithVariables', further }),
      showValues: (values) => post({ kind: 'showValues', values }),
      recordMore: (suggestion) => post({ kind: 'recordMore', suggestion }),
      recordValues: (options) => post({ kind: 'recordMore', options }),
      sinceLastRun: sinceLastRun.element,
      actOnNode: (action, start) => post({ kind: 'actOnNode', action, start }),
      markLine: (location) => post({ kind: 'markLine', location }),
      debugRecording: (start) => post({ kind: 'debugRecording', ...start }),
    },
    simulation,
    live,
  };
}

async function open(message: EditorMessage & { kind: 'opened' }): Promise<View> {
  current?.close();
  current = openChannel();
  const { client } = current;
  const parts = await startView(root, client, createEditorHost(message.live ? client : null, message));
  return { parts, showDebugState: addDebugView(parts, post), showCursor: addRecordingCursor(parts) };
}

/** Selects `target` and replies to the extension. An error counts as no match. */
async function show({ id, target, step }: EditorMessage & { kind: 'show' }): Promise<void> {
  const shown = await view
    ?.then(async ({ parts }) => {
      if (target.kind === 'order') return showOrder(parts, target.passing).then((total) => ({ at: total, total }));
      if (target.kind === 'why') {
        await parts.context.source.whenComplete();
        if (parts.views.shown !== null) parts.views.toggle();
        parts.context.asking.ask(target.question);
        return { at: 1, total: 1 };
      }
      if (target.kind === 'bookmark') await showCompleteExcerpt(parts, target.bookmark.startNs);
      if (target.kind === 'finding') await showPicture(parts.context, target.id);
      return parts.context.showTargets.show(target, step);
    })
    .catch(() => null);
  post({ kind: 'shown', id, ...(shown ?? { at: 0, total: 0 }) });
}

/** Shows the lanes that a click on the finding in the page would show. The page may not have its story yet. */
async function showPicture({ source, rowControl }: ViewContext, id: string): Promise<void> {
  const subject = await source.findingSubject(id);
  if (subject !== null) await rowControl.setSubject(subject);
}

function showError({ title, message, advice, retryLabel }: Omit<EditorMessage & { kind: 'error' }, 'kind'>): void {
  channels.clear();
  view = null;
  const retry = button({ class: 'retry' }, () => post({ kind: 'reopen' }), retryLabel);
  replaceChildren(root, errorState(title, message, advice, retry));
}

function showTrace(message: EditorMessage & { kind: 'opened' }): void {
  const opening = open(message);
  view = opening;
  opening.catch((error: unknown) => {
    // A view that is replaced while it starts loses its channel. That is no error of the new one.
    if (view === opening)
      showError({ title: t('The timeline could not be shown'), message: String(error), advice: '', retryLabel: t('Open again') });
  });
}

function showProgress(): void {
  const progress = progressState();
  replaceChildren(root, progress.element);
  progress.show(t('Loading lanes and events'), null);
}

function handleMessage(message: EditorMessage): void {
  switch (message.kind) {
    case 'starting':
      replaceChildren(root, startingState());
      return;
    case 'opened':
      showTrace(message);
      return;
    case 'error':
      showError(message);
      return;
    case 'show':
      void show(message);
      return;
    case 'sinceLastRun':
      sinceLastRun.show(message.text);
      return;
    case 'switchView':
      void view?.then(({ parts }) => parts.views.toggle());
      return;
    case 'export':
      void view?.then(({ parts }) => parts.panels.runCommand('share'));
      return;
    case 'debug':
      void view?.then(({ showDebugState }) => showDebugState(message.state));
      return;
    case 'debugSelection':
      void view?.then(({ parts }) => debugSelection(parts.context));
      return;
    case 'cursor':
      void view?.then(({ showCursor }) => showCursor(message.cursor));
      return;
    case 'steps':
      simulation.steps.update({ state: message.state });
      return;
    case 'showFault':
      void view?.then(({ parts }) => showFault(parts.views, message.atNs, message.isFailure));
      return;
    case 'response':
      channels.get(message.channel)?.(unpackNumbers(message.message));
  }
}

setLocale(JSON.parse(document.getElementById('texts')?.textContent ?? '{}') as Translations, document.documentElement.lang, editorWording);
followAppearance(document.documentElement, () => undefined);
showProgress();
window.addEventListener('message', ({ data }: MessageEvent<EditorMessage>) => handleMessage(data));
reportReady(post);
performance.mark('timeline script');
