// Texts for traces that can't be opened: the error, and what to try next.

import * as vscode from 'vscode';
import type { EditorMessage } from '../../protocol/editorMessages.ts';
import { translatable } from '../../text/translate.ts';

type OpenError = Omit<EditorMessage & { kind: 'error' }, 'kind'>;

const notATrace = translatable('The file is not a Trace Concurrency trace, or it is truncated. Run the program again.');
const advice: Readonly<Record<string, string>> = {
  INPUT_MISSING: translatable('The file does not exist or cannot be read. Restore it and open it again, or run the program again.'),
  TRACE_VERSION_NEWER: translatable('This trace was recorded by a newer version of Trace Concurrency. Update the extension.'),
  TRACE_NOT_A_TRACE: notATrace,
  TRACE_EMPTY: notATrace,
  TRACE_TOO_MANY_THREADS: translatable(
    'Record fewer workers and processes, or only the end of the run with the setting traceConcurrency.keep.',
  ),
  NO_TRACE: translatable('The program did not start, or it ended before tracing began. See the terminal for details.'),
  READER_FAILED: translatable('The trace could not be read, possibly for lack of memory. Close other timelines, then open it again.'),
};
const generalAdvice = translatable(
  'Run the program again. If the error persists, report it with the contents of the “Trace Concurrency” output channel.',
);

export function describeOpenError(code: string, message: string): OpenError {
  return {
    title: vscode.l10n.t('This trace cannot be shown'),
    message,
    advice: vscode.l10n.t(advice[code] ?? generalAdvice),
    retryLabel: vscode.l10n.t('Open again'),
  };
}
