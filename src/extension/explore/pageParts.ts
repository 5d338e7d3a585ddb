// The parts of a page with the result of a search. It has no script: its links and buttons run commands.

import { stripVTControlCharacters } from 'node:util';
import type { ExplorationReport } from '../../model/schedule/report.ts';
import type { Line, Paragraph } from '../../report/reportLines.ts';
import { reword, t } from '../../text/translate.ts';

export function pageOf(language: string, parts: readonly string[]): string {
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>${resultStyle}</style>
${parts.join('\n')}
</html>`;
}

/** `linkStory` returns the HTML of a line that has a `storyIndex`. A line with an `outcomeIndex` opens the steps of that outcome. */
export function linesAsHtml(paragraphs: readonly Paragraph[], linkStory: (text: string, index: number) => string): readonly string[] {
  const item = ({ text: content, storyIndex, outcomeIndex }: Line): string => {
    if (outcomeIndex !== undefined) return `<li>${link('showOutcome', content, [outcomeIndex])}</li>`;
    return `<li>${storyIndex === undefined ? escapeHtml(content) : linkStory(content, storyIndex)}</li>`;
  };
  const blocksOf = ({ text: content, kind, emphasis }: Line, at: number, lines: Paragraph): readonly string[] => {
    if (kind === undefined) return [emphasis === 'heading' ? text('h2', content) : text('p', content, emphasis)];
    if (kind === 'error') return [text('pre', content)];
    if (lines[at - 1]?.kind === kind) return [];
    const end = lines.findIndex((line, index) => index > at && line.kind !== kind);
    const items = lines.slice(at, end < 0 ? undefined : end).map(item);
    return [kind === 'step' ? `<ol>${items.join('')}</ol>` : `<ul class="${kind}">${items.join('')}</ul>`];
  };
  return paragraphs.flatMap((lines) => {
    const shown = lines
      .map((line) => ({
        ...line,
        text: line.kind === 'error' || line.kind === 'outcome' ? line.text : reword(line.editorText ?? line.text),
      }))
      .filter((line) => line.text !== '');
    return shown.flatMap(blocksOf);
  });
}

export function link(command: string, label: string, args: readonly number[] = []): string {
  return `<a href="command:traceConcurrency.${command}?${encodeURIComponent(JSON.stringify(args))}">${escapeHtml(label)}</a>`;
}

export function button(command: string, label: string, style = ''): string {
  return `<a class="button ${style}" href="command:traceConcurrency.${command}">${escapeHtml(label)}</a>`;
}

export function output(printed: string): string {
  return printed.trim() === '' ? '' : `<details>${text('summary', t('Output'))}${text('pre', stripVTControlCharacters(printed))}</details>`;
}

export function text(tag: string, content: string, style = ''): string {
  return `<${tag} class="${style}">${escapeHtml(content)}</${tag}>`;
}

export function escapeHtml(content: string): string {
  return content.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** The style sheet for the result of an exploration. Its colors come from the theme of VS Code. */
const resultStyle = `
body { padding: 4px 16px 12px; line-height: 1.4; overflow-wrap: anywhere; }
h1, h2 { font-size: 1em; font-weight: 600; margin: 10px 0 4px; }
h1 { font-size: 1.1em; margin-top: 4px; }
p { margin: 6px 0; }
ol, ul { margin: 4px 0 12px; padding-left: 20px; }
li { margin: 2px 0; }
ul.outcome { list-style: none; padding-left: 0; }
pre { margin: 6px 0; padding: 6px 8px; white-space: pre-wrap; font: 0.92em var(--vscode-editor-font-family);
  background: var(--vscode-textCodeBlock-background); }
a { text-decoration: var(--text-link-decoration, none); }
summary { cursor: pointer; }
.good { color: color-mix(in srgb, var(--vscode-testing-iconPassed) 45%, var(--vscode-editor-foreground)); }
.bad { color: var(--vscode-errorForeground); }
.button, .button:hover { display: block; box-sizing: border-box; max-width: 300px; margin: 6px 0; padding: 3px 8px; text-align: center;
  text-decoration: none; border: 1px solid var(--vscode-button-border, transparent); border-radius: 2px;
  color: var(--vscode-button-secondaryForeground); background: var(--vscode-button-secondaryBackground); }
.button:hover { background: var(--vscode-button-secondaryHoverBackground); }
.button.primary { color: var(--vscode-button-foreground); background: var(--vscode-button-background); }
.button.primary:hover { background: var(--vscode-button-hoverBackground); }
`;

/** The recording was canceled, or its run had another outcome. */
export function missingTimeline(report: ExplorationReport | undefined): string {
  if (report?.kind !== 'failure' || report.failure.timelines !== null) return '';
  return text('p', t('This failure has no timeline. Any timeline that is open shows another run.'));
}
