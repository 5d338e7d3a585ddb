// Opens timeline pages in Chromium and reads what they show, including pixels.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { standalonePage } from '../../../src/cli/output/htmlExport.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { timelineArguments } from '../../support/leanBrowser.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { throttlePage } from '../../support/throttlePage.ts';
import { type TrackedDocument, trackPendingWork } from './pendingWork.ts';
import { writeOnce } from './writeOnce.ts';

/** A page stays on the lanes of its whole run, as after any input of the user, unless it `opensOnFinding`. */
type PageOptions = BrowserContextOptions & { readonly opensOnFinding?: boolean };

export interface UiFixture {
  /** Temporary folder of the test file. */
  readonly folder: string;
  /** Opens an empty page. */
  newPage(options?: PageOptions): Promise<OpenPage>;
  openAddress(address: string, options?: PageOptions): Promise<OpenPage>;
  /** Opens an HTML file. */
  openFile(file: string, options?: PageOptions): Promise<OpenPage>;
  /** Opens the page of a recording of `media/sample`, and waits until the trace has been read. */
  openSample(options?: PageOptions): Promise<OpenPage>;
  /** The same for any trace file. */
  openTrace(trace: string, options?: PageOptions): Promise<OpenPage>;
  stop(): Promise<void>;
}

interface OpenPage {
  readonly page: Page;
  /** Errors of the page so far, including violations of its content security policy. */
  readonly pageErrors: readonly string[];
  /** Network requests of the page so far. */
  readonly requests: readonly string[];
}

const sampleTrace = 'test/fixtures/sample.ctrace';

/** A much smaller run with a finding. Its page takes less CPU time than that of the sample. */
export const smallTrace: string = storedPathOf('deadlock/example.ts');

const launchArguments = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--disable-background-networking',
  '--force-color-profile=srgb',
  ...timelineArguments,
];

/** Long enough for a busy machine. */
export const timeoutMs = 90_000;

/** Shared by the test files of a worker, and ends with it. Each page has its own context, so no state is shared. */
let launched: Promise<Browser> | undefined;

export async function createUiFixture(): Promise<UiFixture> {
  const folder = await mkdtemp(join(tmpdir(), 'timeline-ui-'));
  launched ??= chromium.launch({ executablePath: process.env.CHROMIUM_PATH ?? '/usr/bin/chromium', args: launchArguments });
  const browser = await launched;

  const newPage = async ({ opensOnFinding, ...options }: PageOptions = {}): Promise<OpenPage> => {
    const context = await browser.newContext({
      viewport: { width: 1400, height: 860 },
      colorScheme: 'dark',
      reducedMotion: 'reduce',
      ...options,
    });
    context.setDefaultTimeout(timeoutMs);
    const page = await context.newPage();
    await page.addInitScript(trackPendingWork);
    if (!opensOnFinding) await page.addInitScript(touchView);
    await throttlePage(page);
    const pageErrors: string[] = [];
    const requests: string[] = [];
    page.on('pageerror', (error) => pageErrors.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') pageErrors.push(message.text());
    });
    page.on('request', (request) => {
      const url = request.url();
      if (!url.startsWith('file:') && !url.startsWith('blob:') && !url.startsWith('data:')) requests.push(url);
    });
    return { page, pageErrors, requests };
  };

  const openAddress = async (address: string, options: PageOptions = {}): Promise<OpenPage> => {
    const opened = await newPage(options);
    await opened.page.goto(address);
    return opened;
  };

  const openTrace = async (trace: string, options: PageOptions = {}): Promise<OpenPage> => {
    const file = join(folder, `${basename(trace)}.html`);
    const write = () => writeFile(file, standalonePage('dist/timeline.html.br', readRecordedRun(trace)));
    await (trace === sampleTrace ? writeOnce(trace, file, write) : write());
    const opened = await openAddress(pathToFileURL(file).href, options);
    await waitForEntry(opened.page, 'timeline indexed');
    await waitForPaint(opened.page);
    return opened;
  };

  return {
    folder,
    newPage,
    openAddress,
    openTrace,
    openSample: (options) => openTrace(sampleTrace, options),
    openFile: (file, options = {}) => openAddress(pathToFileURL(file).href, options),
    async stop() {
      for (const context of browser.contexts()) await context.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Runs in the page. Its event moves nothing. */
function touchView(): void {
  const observer = new MutationObserver(() => {
    if (document.querySelector('.view') === null) return;
    observer.disconnect();
    document.dispatchEvent(new Event('wheel'));
  });
  observer.observe(document, { childList: true, subtree: true });
}

/** Waits for a performance entry of the page. By default, Playwright would poll with frames, which take more CPU time. */
export async function waitForEntry(page: Page, name: string): Promise<void> {
  await page.waitForFunction((name) => performance.getEntriesByName(name).length > 0, name, { polling: 50 });
}

/** Waits until the worker has answered all requests and the page has painted them. Delays, such as that of a hover card, don't count. */
export async function waitForPaint(page: Page): Promise<void> {
  await page.evaluate(() => (document as TrackedDocument).pendingWork.whenIdle());
}

/** Returns the visible time range as the minimap announces it, for example `38.3 ms to 97.9 ms`. */
export function windowText(page: Page): Promise<string> {
  return page
    .locator('.minimap .window')
    .getAttribute('aria-valuetext')
    .then((text) => text ?? '');
}

/** Returns the width of the window in the minimap, in pixels. */
export async function windowWidth(page: Page): Promise<number> {
  return (await page.locator('.minimap .window').boundingBox())?.width ?? 0;
}

export type Color = readonly [red: number, green: number, blue: number];

/** Returns the colors of a horizontal line of pixels. `layer`: 0 for the timeline, 1 for the selection that is drawn over it. */
export function pixelRow(page: Page, layer: 0 | 1, y: number, fromX: number, toX: number): Promise<Color[]> {
  return page.evaluate(
    ([index, py, from, to]) => {
      const canvas = document.querySelectorAll<HTMLCanvasElement>('.timeline canvas')[index];
      const data = canvas.getContext('2d')!.getImageData(from, py, to - from, 1).data;
      return Array.from({ length: to - from }, (_, i) => [data[i * 4], data[i * 4 + 1], data[i * 4 + 2]] as [number, number, number]);
    },
    [layer, y, fromX, toX] as const,
  );
}

/** Returns the value of a color variable of the theme. */
export async function themeColor(page: Page, name: string): Promise<Color> {
  const text = await page.evaluate((variable) => {
    const probe = document.createElement('span');
    probe.style.color = `var(--tc-${variable})`;
    document.body.append(probe);
    const { color } = getComputedStyle(probe);
    probe.remove();
    return color;
  }, name);
  const [red, green, blue] = (text.match(/[\d.]+/g) ?? []).map(Number);
  return [red, green, blue];
}

export function isNear(one: Color, other: Color, slack = 6): boolean {
  return one.every((part, i) => Math.abs(part - other[i]) <= slack);
}
