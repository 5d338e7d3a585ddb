// Entry point of the self-contained HTML page: unpacks the embedded trace, starts a worker that reads it, and opens the view.

import { orderMarks } from '../src/model/schedule/report.ts';
import { connect, type TimelineClient } from '../src/protocol/channel.ts';
import { traceStartTag } from '../src/protocol/pageElements.ts';
import { replaceChildren } from './dom/element.ts';
import { unpackTrace } from './embeddedTrace.ts';
import { createPageHost } from './pageHost.ts';
import { progressState, unreadableState } from './panels/states.ts';
import { followAppearance } from './theme/appearance.ts';
import { showMarks } from './view/showMarks.ts';
import { startView } from './view/startView.ts';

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

/** Resolves when the browser has parsed the whole page. The trace comes after this script. */
function documentParsed(): Promise<void> {
  if (document.readyState !== 'loading') return Promise.resolve();
  return new Promise((resolve) => document.addEventListener('DOMContentLoaded', () => resolve(), { once: true }));
}

async function setPageTitle(client: TimelineClient): Promise<void> {
  const { title } = await client.overview();
  document.title = `${title} · Trace Concurrency`;
}

async function open(root: HTMLElement): Promise<void> {
  const progress = progressState();
  replaceChildren(root, progress.element);
  progress.show('Unpacking', 0);
  const { client, started } = startWorker(takeText('worker'));
  await documentParsed();
  let packed: string | Blob = takeText('trace');
  const bytes = await unpackTrace(packed, (fraction) => progress.show('Unpacking', fraction));
  const reading = client.open(bytes);
  // This thread delivers the messages sent to the worker before it started, so it must not be busy until then.
  await Promise.race([started, reading]);
  const host = createPageHost(() => [pageStart(), traceStartTag, packed, '</script>']);
  // All requests are sent at once, and the view is built while the worker reads the trace.
  const [, , { context, notebook }] = await Promise.all([reading, setPageTitle(client), startView(root, client, host)]);
  await client.whenComplete();
  // The browser keeps a blob outside the memory of the page.
  packed = new Blob([packed]);
  if (document.getElementById('order') !== null) await showMarks(context, notebook, { kind: 'marks', prefixes: orderMarks });
}

/** The HTML before the trace. */
function pageStart(): string {
  return `<!doctype html>\n${original.outerHTML.replace(/<\/body><\/html>$/, '')}`;
}

/** The page up to this script, before it changes anything. */
const original = document.documentElement.cloneNode(true) as HTMLElement;
const root = document.getElementById('root')!;
// The theme also applies to the progress and error pages that precede the view.
followAppearance(document.documentElement, () => undefined);
open(root).catch((error: unknown) => replaceChildren(root, unreadableState(error instanceof Error ? error.message : String(error))));
