// The title of a timeline's tab.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { hasGeneratedName } from '../../host/traces/tracesFolder.ts';
import { pathOf } from '../pathOf.ts';
import { type ListedRun, readRunAt } from '../readRun.ts';
import { nameOfRun } from '../runName.ts';

/** The titles that programs have declared. They are known once a trace was analyzed. */
export interface DeclaredTitles {
  readonly onChange: vscode.Event<void>;
  titleOf(run: ListedRun): string | undefined;
}

const maxNameLength = 40;

/** `Timeline: crawler.ts (9:15 AM)`, or the name of the file if the user has chosen it. */
export function timelineTitle(trace: vscode.Uri, titles: DeclaredTitles): string {
  const run = trace.scheme === 'file' && hasGeneratedName(pathOf(trace)) ? readRunAt(pathOf(trace)) : null;
  if (run?.manifest == null) return basename(trace.path);
  const name = nameOfRun(run, titles.titleOf(run));
  const time = new Date(run.manifest.startedAt).toLocaleTimeString(vscode.env.language, { timeStyle: 'short' });
  return vscode.l10n.t('Timeline: {0} ({1})', name.length > maxNameLength ? `${name.slice(0, maxNameLength)}…` : name, time);
}
