// Reduces the CPU time that a VS Code window takes in the browser.

import type { BrowserContext } from 'playwright-core';

/** Turns off parts of VS Code that no test looks at. */
export const leanSettings = {
  'breadcrumbs.enabled': false,
  'editor.cursorBlinking': 'solid',
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  'editor.maxTokenizationLineLength': 1,
  '[javascript]': { 'editor.maxTokenizationLineLength': 1 },
  'debug.showInlineBreakpointCandidates': false,
  'debug.inlineValues': 'off',
  'editor.experimental.asyncTokenization': false,
  'editor.lightbulb.enabled': 'off',
  'editor.hover.enabled': 'off',
  'editor.matchBrackets': 'never',
  'editor.bracketPairColorization.enabled': false,
  'editor.guides.indentation': false,
  'problems.decorations.enabled': false,
  'workbench.hover.delay': 600_000,
  'workbench.iconTheme': null,
  'workbench.localHistory.enabled': false,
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
export async function removeEffects(browser: BrowserContext): Promise<void> {
  const style = `* { ${effects.map((effect) => `${effect}: initial !important;`).join(' ')} }`;
  await browser.addInitScript((text) => {
    if (window !== top) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(text);
    document.adoptedStyleSheets.push(sheet);
  }, style);
}

/** VS Code receives each message of its server as a Blob, which the browser stores in another process. This hands it the bytes directly. */
export async function avoidBlobs(browser: BrowserContext): Promise<void> {
  await browser.addInitScript(() => {
    if (window !== top) return;
    window.WebSocket = class extends WebSocket {
      constructor(...values: ConstructorParameters<typeof WebSocket>) {
        super(...values);
        this.binaryType = 'arraybuffer';
      }
    };
    const { readAsArrayBuffer } = FileReader.prototype;
    FileReader.prototype.readAsArrayBuffer = function (data: Blob | ArrayBuffer): void {
      if (data instanceof ArrayBuffer) this.onload?.({ target: { result: data } } as ProgressEvent<FileReader>);
      else readAsArrayBuffer.call(this, data);
    };
  });
}
