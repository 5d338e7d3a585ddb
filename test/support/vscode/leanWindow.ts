// Reduces the CPU time that a VS Code window takes in the browser.

import type { BrowserContext } from 'playwright-core';
import { launchBrowser } from './browser.ts';

/** Turns off parts of VS Code that no test looks at. */
export const leanSettings = {
  'breadcrumbs.enabled': false,
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  'editor.maxTokenizationLineLength': 1,
  'editor.experimental.asyncTokenization': false,
  'editor.folding': false,
  'editor.links': false,
  'editor.colorDecorators': false,
  'editor.occurrencesHighlight': 'off',
  'terminal.integrated.gpuAcceleration': 'off',
  'terminal.integrated.shellIntegration.enabled': false,
  'terminal.integrated.stickyScroll.enabled': false,
  'terminal.integrated.suggest.enabled': false,
  'terminal.integrated.tabs.enabled': false,
  'window.commandCenter': false,
  'workbench.commandPalette.experimental.enableNaturalLanguageSearch': false,
  'workbench.editor.languageDetection': false,
  'workbench.layoutControl.enabled': false,
};

const effects = ['animation', 'transition', 'border-radius', 'box-shadow', 'backdrop-filter'];

/** Removes the visual effects of the workbench, which are expensive without a GPU. Timelines keep theirs. */
async function removeEffects(browser: BrowserContext): Promise<void> {
  const style = `* { ${effects.map((effect) => `${effect}: initial !important;`).join(' ')} }`;
  await browser.addInitScript((text) => {
    if (window !== top) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(text);
    document.adoptedStyleSheets.push(sheet);
  }, style);
}

/**
 * The workbench gets each message of its server as a Blob and reads it with a FileReader, which takes several round trips to the browser
 * process. This gives it the bytes directly, in the same order.
 */
async function readMessagesDirectly(browser: BrowserContext): Promise<void> {
  await browser.addInitScript(() => {
    if (window !== top) return;
    window.WebSocket = class extends WebSocket {
      constructor(url: string | URL, protocols?: string | string[]) {
        super(url, protocols);
        this.binaryType = 'arraybuffer';
      }
    };
    const { readAsArrayBuffer } = FileReader.prototype;
    FileReader.prototype.readAsArrayBuffer = function (data: Blob | ArrayBuffer) {
      if (!(data instanceof ArrayBuffer)) return readAsArrayBuffer.call(this, data);
      queueMicrotask(() => this.onload?.({ target: { result: data } } as ProgressEvent<FileReader>));
    };
  });
}

/** The layout stays the same, but a quarter of the pixels are painted, unless the tests take screenshots. */
export async function launchLeanBrowser(): Promise<BrowserContext> {
  const browser = await launchBrowser(process.env.SCREENSHOTS === undefined ? 0.5 : 1);
  await removeEffects(browser);
  await readMessagesDirectly(browser);
  return browser;
}
