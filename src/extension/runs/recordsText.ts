// Formats the number of records of a run.

import * as vscode from 'vscode';
import { formatCount } from '../../text/format.ts';

/** For example `1,318 records`. This is more than the number of events on the timeline, because some records don't become events. */
export function recordsText(records: number): string {
  return records === 1 ? vscode.l10n.t('1 record') : vscode.l10n.t('{0} records', formatCount(records));
}
