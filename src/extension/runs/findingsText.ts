// The findings of a run as text for its terminal: short, so that the program's last output stays in view.

import { isAbsolute, relative } from 'node:path';
import { styleText } from 'node:util';
import type { Finding, Severity } from '../../analysis/findings/finding.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { formatCount } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';

const maxFindings = 3;
const colors = { error: 'red', warning: 'yellow', information: 'cyan' } as const;

/** Empty if there are no findings. Paths are relative to `cwd`, which makes them links in the terminal. */
export function findingsText(findings: readonly Finding[], cwd: string): string {
  const labels: Readonly<Record<Severity, string>> = { error: t('error'), warning: t('warning'), information: t('information') };
  const lines = findings
    .slice(0, maxFindings)
    .flatMap(({ severity, message, location, rule }) => [
      `${styleText(colors[severity], labels[severity], { validateStream: false })}: ${oneLine(translateText(message))}`,
      `  ${location === null ? '' : `${oneLine(locationText(location, cwd))} `}(${rule})`,
    ]);
  const rest = findings.length - maxFindings;
  if (rest > 0) lines.push(t('… and {0} more on the timeline', formatCount(rest)));
  return lines.map((line) => `\r\n${line}`).join('');
}

function locationText({ file, line }: SourceLocation, cwd: string): string {
  const path = isAbsolute(file) ? relative(cwd, file) : file;
  return `${path.startsWith('..') ? file : path}:${line}`;
}

function oneLine(text: string): string {
  return cleanText(text.replaceAll(/\s+/g, ' '));
}
