// The view in the panel that shows the last comparison. Its page has no script, and the styles of the timeline.

import * as vscode from 'vscode';
import type { PageLink, PageNode } from '../../report/comparisonPage.ts';
import { displayLanguage } from '../displayLanguage.ts';
import { webviewFolder } from '../editor/page.ts';
import { escapeHtml, PageLinks } from '../pageLinks.ts';

const viewId = 'traceConcurrency.comparison';

export class ComparisonView implements vscode.Disposable {
  #content = '';
  #webview: vscode.Webview | undefined;
  readonly #folder: vscode.Uri;
  readonly #links = new PageLinks('followComparisonLink');
  readonly #provider: vscode.Disposable;

  constructor(extension: vscode.Uri) {
    this.#folder = webviewFolder(extension);
    const resolveWebviewView = (view: vscode.WebviewView): void => {
      this.#webview = view.webview;
      view.webview.options = { enableCommandUris: [this.#links.command], localResourceRoots: [this.#folder] };
      this.#update();
      view.onDidDispose(() => {
        this.#webview = undefined;
      });
    };
    // A link shows the timeline in the same panel. What the user has unfolded must stay so.
    const webviewOptions = { retainContextWhenHidden: true };
    this.#provider = vscode.window.registerWebviewViewProvider(viewId, { resolveWebviewView }, { webviewOptions });
  }

  async show(page: readonly PageNode[]): Promise<void> {
    this.#links.clear();
    this.#content = htmlOf(page, (link) => this.#links.add(link.follow));
    this.#update();
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.hasComparison', true);
    await vscode.commands.executeCommand(`${viewId}.focus`);
  }

  followLink(number: number): Promise<void> {
    return this.#links.follow(number);
  }

  async close(): Promise<void> {
    await vscode.commands.executeCommand('setContext', 'traceConcurrency.hasComparison', false);
  }

  dispose(): void {
    this.#provider.dispose();
  }

  #update(): void {
    const webview = this.#webview;
    if (webview === undefined) return;
    webview.html = `<!doctype html>
<html lang="${displayLanguage().language}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src ${webview.cspSource}">
<link rel="stylesheet" href="${webview.asWebviewUri(vscode.Uri.joinPath(this.#folder, 'timeline.css'))}">
<body><main class="comparison">${this.#content}</main></body>
</html>`;
  }
}

function htmlOf(nodes: readonly PageNode[], uriOf: (link: PageLink) => string): string {
  const parts = nodes.map((node) => {
    if (typeof node === 'string') return escapeHtml(node);
    if ('follow' in node) return `<a href="${uriOf(node)}">${escapeHtml(node.label)}</a>`;
    const attributes = Object.entries(node.attributes).map(([name, value]) => ` ${name}="${escapeHtml(value)}"`);
    return `<${node.tag}${attributes.join('')}>${htmlOf(node.children, uriOf)}</${node.tag}>\n`;
  });
  return parts.join('');
}
