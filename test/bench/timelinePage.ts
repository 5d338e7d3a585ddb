// Opens a timeline page in headless Chromium and measures its frames, queries and memory.

import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { throttlePage } from '../support/throttlePage.ts';

export const pageSize = { width: 1600, height: 900 } as const;
const deviceScaleFactor = Number(process.env.BENCH_RATIO ?? 1);
const launchArguments = ['--headless', '--no-sandbox', '--disable-gpu', '--disable-background-networking'];

/** Measurements of `watch`, in milliseconds: intervals between frames, and script time per frame. */
export interface FrameLog {
  readonly frames: readonly number[];
  readonly scripts: readonly number[];
}

export interface TimelinePage {
  readonly page: Page;
  /** From the start of the navigation until slices are on screen. */
  readonly firstFrameMs: number;
  /** The same until they have their full resolution. */
  readonly firstSharpMs: number;
  /** The same until a finding is listed. The trace must have one. */
  findingsMs(): Promise<number>;
  /** Calls a method of the timeline source in the worker. `sinceOpeningMs`: from the start of the navigation until the response. */
  ask(method: string, ...parameters: readonly unknown[]): Promise<{ readonly tookMs: number; readonly sinceOpeningMs: number }>;
  /** Measures frames while `work` runs. */
  watch(work: () => Promise<void>): Promise<FrameLog>;
  /** Returns the bytes in use after a garbage collection, in the page and in its worker. */
  memory(): Promise<{ readonly page: number; readonly worker: number }>;
  close(): Promise<void>;
}

interface Finder {
  ensureChromium(): string;
}

async function findChromium(): Promise<string> {
  const { ensureChromium } = (await import(new URL('../../scripts/installing/ensureChromium.mjs', import.meta.url).href)) as Finder;
  return ensureChromium();
}

/** Installs what `openWorkbench` needs, if it is missing. */
export async function provideWorkbench(): Promise<void> {
  process.env.CHROMIUM_PATH = await findChromium();
  const { ensureVscode } = (await import(new URL('../../scripts/installing/ensureVscode.mjs', import.meta.url).href)) as {
    ensureVscode(): string;
  };
  ensureVscode();
}

export async function launchBrowser(): Promise<Browser> {
  return chromium.launch({ executablePath: await findChromium(), args: launchArguments });
}

/** Opens a page file and waits until slices are on screen. */
export async function openTimeline(browser: Browser, file: string, slowdown = 1): Promise<TimelinePage> {
  const context = await browser.newContext({ viewport: pageSize, deviceScaleFactor, reducedMotion: 'reduce' });
  const page = await context.newPage();
  await page.addInitScript(watchFrames);
  await page.addInitScript(watchFindings);
  await throttlePage(page, slowdown);
  const session = await context.newCDPSession(page);
  const workerIds: string[] = [];
  const answers = new Map<number, (result: unknown) => void>();
  session.on('Target.attachedToTarget', ({ sessionId }) => workerIds.push(sessionId));
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { id, result } = JSON.parse(message) as { id: number; result: unknown };
    answers.get(id)?.(result);
  });
  await session.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false, flatten: false });
  let lastId = 0;
  const sendToWorker = (method: string): Promise<unknown> =>
    new Promise((answer) => {
      lastId++;
      answers.set(lastId, answer);
      void session.send('Target.sendMessageToTarget', { sessionId: workerIds[0], message: JSON.stringify({ id: lastId, method }) });
    });

  await page.goto(pathToFileURL(file).href);
  const firstFrameMs = await page.evaluate(waitForFirstFrame);
  // Only then does the worker have the trace.
  const firstSharpMs = await page.evaluate(waitForMark, 'bench sharp');
  const openedAtMs = await page.evaluate(() => performance.timeOrigin);
  const worker = page.workers()[0];
  return {
    page,
    firstFrameMs,
    firstSharpMs,
    findingsMs: () => page.evaluate(waitForMark, 'bench findings'),
    async ask(method, ...parameters) {
      const { fromMs, toMs } = await worker.evaluate(askWorker, { method, parameters });
      return { tookMs: toMs - fromMs, sinceOpeningMs: toMs - openedAtMs };
    },
    async watch(work) {
      await page.evaluate(() => window.dispatchEvent(new Event('bench-start')));
      await work();
      return page.evaluate(() => new Promise<FrameLog>((done) => window.dispatchEvent(new CustomEvent('bench-stop', { detail: done }))));
    },
    async memory() {
      await session.send('HeapProfiler.collectGarbage');
      await sendToWorker('HeapProfiler.collectGarbage');
      const own = await session.send('Runtime.getHeapUsage');
      return { page: bytesOf(own), worker: bytesOf(await sendToWorker('Runtime.getHeapUsage')) };
    },
    close: () => context.close(),
  };
}

function bytesOf(usage: unknown): number {
  const { usedSize, embedderHeapUsedSize, backingStorageSize } = usage as Readonly<Record<string, number>>;
  return (usedSize ?? 0) + (embedderHeapUsedSize ?? 0) + (backingStorageSize ?? 0);
}

/** Runs in the page. */
async function waitForFirstFrame(): Promise<number> {
  for (;;) {
    const [mark] = performance.getEntriesByName('timeline first frame');
    if (mark !== undefined) return mark.startTime;
    const failure = document.querySelector('.unreadable')?.textContent;
    if (failure != null) throw new Error(failure);
    await new Promise((later) => setTimeout(later, 5));
  }
}

/** Runs in the page, after {@link watchFrames} and {@link watchFindings}. */
async function waitForMark(name: string): Promise<number> {
  for (;;) {
    const [mark] = performance.getEntriesByName(name);
    if (mark !== undefined) return mark.startTime;
    await new Promise((later) => setTimeout(later, 5));
  }
}

/** Runs in the worker. Sends it a request as the page does, and intercepts the response. */
function askWorker(request: {
  readonly method: string;
  readonly parameters: readonly unknown[];
}): Promise<{ fromMs: number; toMs: number }> {
  const scope = self as unknown as { postMessage: (message: { id?: number; err?: string }, transfer: ArrayBuffer[]) => void } & EventTarget;
  const now = (): number => performance.timeOrigin + performance.now();
  return new Promise((done, fail) => {
    const post = scope.postMessage;
    const id = 1e9;
    const fromMs = now();
    scope.postMessage = (message, transfer) => {
      if (message.id !== id) {
        post.call(scope, message, transfer);
        return;
      }
      scope.postMessage = post;
      if (message.err === undefined) done({ fromMs, toMs: now() });
      else fail(new Error(message.err));
    };
    scope.dispatchEvent(new MessageEvent('message', { data: { id, ...request } }));
  });
}

/** Runs in the page before its own scripts. */
function watchFindings(): void {
  const observer = new MutationObserver(() => {
    if (document.querySelector('.finding') === null) return;
    performance.mark('bench findings');
    observer.disconnect();
  });
  observer.observe(document, { childList: true, subtree: true });
}

/** Runs in the page before its own scripts. Measures the script time of each frame and the intervals between frames. */
function watchFrames(): void {
  let scriptMs = 0;
  let log: { frames: number[]; scripts: number[] } | null = null;
  const timed =
    <Rest extends unknown[]>(work: (...rest: Rest) => unknown) =>
    (...rest: Rest): unknown => {
      const start = performance.now();
      const result = work(...rest);
      scriptMs += performance.now() - start;
      return result;
    };
  const request = window.requestAnimationFrame.bind(window);
  window.requestAnimationFrame = (paint) => request(timed(paint));
  const add = EventTarget.prototype.addEventListener;
  EventTarget.prototype.addEventListener = function (type, listener, options) {
    const watched = ['wheel', 'keydown', 'message', 'scroll'].includes(type) && typeof listener === 'function';
    add.call(this, type, watched ? timed(listener.bind(this)) : listener, options);
  };
  let last = 0;
  const eachFrame = (nowMs: number): void => {
    if (log === null) return;
    if (last > 0) {
      log.frames.push(nowMs - last);
      log.scripts.push(scriptMs);
    }
    scriptMs = 0;
    last = nowMs;
    request(eachFrame);
  };
  new PerformanceObserver((list) => {
    for (const { startTime, duration } of list.getEntriesByName('timeline sharp')) {
      if (performance.getEntriesByName('bench sharp').length === 0) performance.mark('bench sharp', { startTime: startTime + duration });
    }
  }).observe({ entryTypes: ['measure'] });
  window.addEventListener('bench-start', () => {
    log = { frames: [], scripts: [] };
    last = 0;
    request(eachFrame);
  });
  window.addEventListener('bench-stop', (event) => {
    const frameLog = log;
    setTimeout(() => {
      (event as CustomEvent<(log: unknown) => void>).detail(frameLog);
      log = null;
    }, 50);
  });
}
