// Entry point of the self-contained HTML page: unpacks the embedded trace, starts a worker that reads it, and opens the view.

import { connect, type TimelineClient } from '../src/protocol/channel.ts';
import type { FirstAnswers } from '../src/protocol/firstAnswers.ts';
import { forwardSource } from '../src/protocol/forward.ts';
import { traceStartTag } from '../src/protocol/pageElements.ts';
import { parseStory } from '../src/protocol/storedStory.ts';
import { replaceChildren } from './dom/element.ts';
import { takeFirstAnswers, unpackTrace } from './embeddedTrace.ts';
import { createPageHost, documentParsed, linkedView } from './host/pageHost.ts';
import { progressState, unreadableState } from './panels/states.ts';
import { startView } from './start/startView.ts';
import { followAppearance } from './theme/appearance.ts';
import { showOrder } from './view/showOrder.ts';
import { currentViewHeight } from './view/viewHeight.ts';

interface Reader {
  readonly client: TimelineClient;
  /** Resolves with the worker's first message. */
  readonly started: Promise<unknown>;
}

/** Starts a worker from the script text embedded in the page. */
function startWorker(script: string): Reader {
  const address = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  const worker = new Worker(address);
  URL.revokeObjectURL(address);
  const client = connect({
    post: (message, transfer) => worker.postMessage(message, [...transfer]),
    listen: (listener) => worker.addEventListener('message', ({ data }) => listener(data)),
  });
  worker.addEventListener('error', (event) => client.close(`The reader of the trace failed: ${event.message}`));
  return { client, started: new Promise((resolve) => worker.addEventListener('message', resolve, { once: true })) };
}

/** Removes an element and returns its text. Removing it frees memory: a trace can have many megabytes. */
function takeText(id: string): string {
  const found = document.getElementById(id);
  const text = found?.textContent ?? '';
  found?.remove();
  return text.trim();
}

/** A tab in the background paints nothing. */
const maxPaintWaitMs = 500;

/** Resolves when the next frame is on screen. */
function painted(): Promise<void> {
  return new Promise((resolve) => {
    requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
    setTimeout(resolve, maxPaintWaitMs);
  });
}

/** @param first - with them, the view is shown before the trace is unpacked, and its requests wait for the worker */
async function open(root: HTMLElement, first: FirstAnswers | null): Promise<void> {
  const progress = progressState();
  replaceChildren(root, progress.element);
  progress.show('Unpacking', 0);
  let packed: string | Blob = '';
  async function sendTrace(): Promise<{ readonly client: TimelineClient; readonly reading: Promise<void> }> {
    const painting = first && painted();
    await documentParsed();
    // The script of the worker comes late in the page, so that the first frame does not wait for it to be parsed.
    const worker = document.getElementById('worker')!;
    const { client, started } = startWorker(worker.textContent);
    original.lastElementChild!.append(worker);
    await painting;
    packed = takeText('trace');
    const reading = client.open(await unpackTrace(packed, (fraction) => progress.show('Unpacking', fraction)));
    // This thread delivers the messages sent to the worker before it started, so it must not be busy until then.
    await Promise.race([started, reading]);
    return { client, reading };
  }
  const sending = sendTrace();
  if (first === null) await sending;
  const story = parseStory(takeText('story'));
  const ofWorker = forwardSource((call) => sending.then(({ client }) => call(client)));
  const source = { ...ofWorker, storedStory: async () => story };
  const host = createPageHost(() => [pageStart(), traceStartTag, packed, '</script>']);
  // All requests are sent at once, and the view is built while the worker reads the trace.
  const showing = startView(root, source, host, first).then((view) => {
    document.title = `${view.trace.overview.title} · Trace Concurrency`;
    return view;
  });
  const [parts] = await Promise.all([showing, sending.then(({ reading }) => reading)]);
  await (await sending).client.whenComplete();
  // The browser keeps a blob outside the memory of the page.
  packed = new Blob([packed]);
  const order = document.getElementById('order')?.textContent;
  if (order) await showOrder(parts, JSON.parse(order));
}

/** The HTML before the trace. */
function pageStart(): string {
  return `<!doctype html>\n${original.outerHTML.replace(/<\/body><\/html>$/, '')}`;
}

const embedded = takeFirstAnswers(currentViewHeight());
const first = embedded !== null && innerHeight <= embedded.maxHeight && linkedView() === null ? embedded : null;
/** The page up to this script, before it changes anything else, and later the worker. A copy opens with another view, so it needs no first answers. */
const original = document.documentElement.cloneNode(true) as HTMLElement;
const root = document.getElementById('root')!;
// The theme also applies to the progress and error pages that precede the view.
followAppearance(document.documentElement, () => undefined);
open(root, first).catch((error: unknown) => replaceChildren(root, unreadableState(error instanceof Error ? error.message : String(error))));
