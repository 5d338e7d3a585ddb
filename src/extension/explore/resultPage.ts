// The HTML page for the result of any search: its verdict, its actions, and then its details and outcomes. It has no script.

import { stripVTControlCharacters } from 'node:util';
import type { ExplorationReport } from '../../model/schedule/report.ts';
import { type Line, type Paragraph, unsavedLine } from '../../report/reportLines.ts';
import { t } from '../../text/translate.ts';
import { escapeHtml } from '../pageLinks.ts';

export interface Link {
  readonly label: string;
  readonly follow: () => unknown;
}

export interface ResultContent {
  /** The first paragraph is the verdict. */
  readonly paragraphs: readonly Paragraph[];
  /** The buttons below the verdict. The first one is highlighted. */
  readonly actions: readonly Link[];
  /** The links in an item of a list, in their order. Each label is a part of the item's text. */
  readonly linksIn: (line: Line) => readonly Link[];
  /** What the failing run printed. */
  readonly output?: string | undefined;
}

/** Returns the URI that follows a link. */
type UriOf = (link: Link) => string;

export function resultPage(title: string, content: ResultContent, language: string, uriOf: UriOf): string {
  const [verdict = [], ...details] = content.paragraphs;
  const itemOf = (line: Line): string => `<li>${withLinks(line.text, content.linksIn(line), uriOf)}${longOutputOf(line)}</li>`;
  const buttons = content.actions.map((link) => anchor(link, uriOf));
  const parts = [
    element('h1', title),
    ...paragraphAsHtml(verdict, itemOf),
    `<nav>${buttons.join('\n')}</nav>`,
    ...details.flatMap((paragraph) => paragraphAsHtml(paragraph, itemOf)),
    outputAsHtml(content.output ?? ''),
  ];
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>${resultStyle}</style>
${parts.join('\n')}
</html>`;
}

/** Adds a note after the verdict if a file was not saved, or if the failure has no trace: its recording was canceled, or that run had another outcome. */
export function noteMissingTimeline(paragraphs: readonly Paragraph[], report: ExplorationReport): readonly Paragraph[] {
  if (report.unsaved !== undefined) return paragraphs.toSpliced(1, 0, [unsavedLine(report.unsaved)]);
  if (report.kind !== 'failure' || report.failure.timelines !== null) return paragraphs;
  return paragraphs.toSpliced(1, 0, [{ text: t('This failure has no timeline. Any timeline that is open shows another run.') }]);
}

/** The link of an outcome, if it can be replayed. The schedule of the search itself stands for a single outcome. */
export function outcomeLinks(
  { text, outcomeIndex }: Line,
  report: ExplorationReport,
  open: (schedule: string) => unknown,
): readonly Link[] {
  const { outcomes = [], file } = report;
  const schedule = outcomes[outcomeIndex!]?.schedule ?? (outcomes.length === 1 ? file : null);
  return schedule === null ? [] : [{ label: text, follow: () => open(schedule) }];
}

function paragraphAsHtml(paragraph: Paragraph, itemOf: (line: Line) => string): readonly string[] {
  const lines = paragraph.map((line) => ({ ...line, text: editorTextOf(line) })).filter(({ text }) => text !== '');
  return lines.flatMap(({ text, kind, emphasis }, at) => {
    if (kind === undefined) return emphasis === 'heading' ? element('h2', text) : element('p', text, emphasis);
    if (kind === 'error') return element('pre', text);
    const continuesList = lines[at - 1]?.kind === kind;
    if (continuesList) return [];
    const end = lines.findIndex((line, index) => index > at && line.kind !== kind);
    const items = lines.slice(at, end < 0 ? undefined : end).map(itemOf);
    return kind === 'step' ? `<ol>${items.join('')}</ol>` : `<ul class="${kind}">${items.join('')}</ul>`;
  });
}

function editorTextOf({ kind, text, editorText, parts }: Line): string {
  if (parts !== undefined) return parts.ending;
  const quotesProgram = kind === 'error' || kind === 'outcome';
  return quotesProgram ? text : (editorText ?? text);
}

/** The style shows its first lines, and the tooltip the rest. */
function longOutputOf({ parts }: Line): string {
  return parts === undefined ? '' : `\n<p class="printed" title="${escapeHtml(parts.output)}">${escapeHtml(parts.output)}</p>`;
}

function withLinks(text: string, links: readonly Link[], uriOf: UriOf): string {
  let html = '';
  let rest = text;
  for (const link of links) {
    const start = rest.indexOf(link.label);
    if (start < 0) continue;
    html += escapeHtml(rest.slice(0, start)) + anchor(link, uriOf);
    rest = rest.slice(start + link.label.length);
  }
  return html + escapeHtml(rest);
}

function outputAsHtml(output: string): string {
  if (output.trim() === '') return '';
  return `<details>${element('summary', t('Output'))}${element('pre', stripVTControlCharacters(output))}</details>`;
}

function anchor(link: Link, uriOf: UriOf): string {
  return `<a href="${uriOf(link)}">${escapeHtml(link.label)}</a>`;
}

function element(tag: string, text: string, style = ''): string {
  return `<${tag} class="${style}">${escapeHtml(text)}</${tag}>`;
}

/** The colors come from the theme of VS Code. */
const resultStyle = `
body { padding: 4px 16px 12px; line-height: 1.4; overflow-wrap: anywhere; }
h1, h2 { font-size: 1em; font-weight: 600; margin: 10px 0 4px; }
h1 { font-size: 1.1em; margin-top: 4px; }
p { margin: 6px 0; }
ol, ul { margin: 4px 0 12px; padding-left: 20px; }
li { margin: 2px 0; }
ul.outcome { list-style: none; padding-left: 0; }
.printed { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; overflow: hidden; margin: 0 0 6px;
  color: var(--vscode-descriptionForeground); }
pre { margin: 6px 0; padding: 6px 8px; white-space: pre-wrap; font: 0.92em var(--vscode-editor-font-family);
  background: var(--vscode-textCodeBlock-background); }
a { text-decoration: var(--text-link-decoration, none); }
summary { cursor: pointer; }
.good { color: color-mix(in srgb, var(--vscode-testing-iconPassed) 45%, var(--vscode-editor-foreground)); }
.bad { color: var(--vscode-errorForeground); }
nav { display: flex; flex-wrap: wrap; gap: 4px; max-width: 480px; margin: 10px 0; }
nav a, nav a:hover { flex: auto; padding: 3px 8px; text-align: center; text-decoration: none; border-radius: 2px;
  border: 1px solid var(--vscode-button-border, transparent);
  color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); }
nav a:hover { background: var(--vscode-button-secondaryHoverBackground); }
nav a:first-child { color: var(--vscode-button-foreground); background: var(--vscode-button-background); }
nav a:first-child:hover { background: var(--vscode-button-hoverBackground); }
`;
