// Shows the timelines of the stand-in in a real browser. One page takes the place of each in turn, because loading it is expensive.

import type { Page } from 'playwright-core';
import { beforeAll, beforeEach } from 'vitest';
import { describePage, launchBrowser } from '../vscode/browser.ts';

/** Like VS Code, this sends JSON, except for buffers. */
function encode(message: unknown): string {
  return JSON.stringify(message, (_key, value) => {
    if (value instanceof ArrayBuffer) return { $type: 'ArrayBuffer', bytes: Buffer.from(value).toString('base64') };
    if (!ArrayBuffer.isView(value)) return value;
    return { $type: value.constructor.name, bytes: Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64') };
  });
}

function deliver(text: string): void {
  const data = JSON.parse(text, (_key, value) => {
    if (value?.$type === undefined) return value;
    const { buffer } = Uint8Array.from(atob(value.bytes), (letter) => letter.charCodeAt(0));
    return value.$type === 'ArrayBuffer' ? buffer : new globalThis[value.$type](buffer);
  });
  dispatchEvent(new MessageEvent('message', { data }));
}

/** The page shows the timeline that was opened last. */
async function showTimelinesIn(page: Page) {
  let [current, listener] = [undefined, undefined];
  await page.exposeFunction('toExtension', (text: string) =>
    current.send(JSON.parse(text, (_key, value) => (value === '$empty' ? new ArrayBuffer(0) : value))),
  );
  await page.addInitScript(() => {
    // The only buffer that the page sends is empty.
    const replace = (_key, value) => (value instanceof ArrayBuffer ? '$empty' : value);
    globalThis.acquireVsCodeApi = () => ({
      postMessage: (message) => void toExtension(JSON.stringify(message, replace)),
      getState() {},
      setState() {},
    });
  });
  await page.route('http://webview.localhost/**', (route) => {
    const path = decodeURIComponent(new URL(route.request().url()).pathname);
    return route.fulfill(path === '/' ? { contentType: 'text/html', body: current.html } : { path });
  });
  return (webview) => {
    if (!webview.html.includes('timeline.js')) return;
    const isFirst = current === undefined;
    current = webview;
    listener?.dispose();
    // It fails if the browser has closed.
    listener = webview.onMessage((message) => page.evaluate(deliver, encode(message)).catch(() => {}));
    // Locators must not find the view of the previous timeline.
    if (isFirst) void page.goto('http://webview.localhost/');
    else
      void page
        .evaluate(() => document.getElementById('root').replaceChildren())
        .then(() => webview.send({ kind: 'ready', heightPx: 900, windowHeightPx: 700 }));
  };
}

/** Opens a browser for the tests of this file. `onPage` is the option of a window whose timelines it shows. */
export function useBrowserPage() {
  let show: (webview: unknown) => void;
  const view = {
    page: undefined,
    onPage: (webview) => show(webview),
    shown: (selector: string, hasText?: string | RegExp) => view.page.locator(selector, { hasText }).first().waitFor(),
    press: (name: string) => view.page.getByRole('button', { name, exact: true }).click(),
  };
  beforeEach(({ onTestFailed }) => onTestFailed(async () => console.error(await describePage(view.page))));
  beforeAll(async () => {
    const browser = await launchBrowser();
    [view.page] = browser.pages();
    show = await showTimelinesIn(view.page);
    return () => browser.close();
  });
  return view;
}
