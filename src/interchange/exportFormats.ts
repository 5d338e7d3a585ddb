// The list of export formats, from which the command line, its help and the editor's picker are derived.

import type { Trace } from '../model/trace.ts';
import { exportNdjson } from './ndjson.ts';

export interface ExportFormat {
  /** The value of `--format`. */
  readonly name: string;
  readonly label: string;
  /** The file extension, without the dot. */
  readonly extension: string;
  /** One line of at most 60 characters, in English. It is the key of the translations. */
  readonly description: string;
  /** Yields the text of the file. `timelinePage`: the trace is not converted, but embedded in the page of the timeline. */
  readonly content: ((trace: Trace) => Iterable<string>) | 'timelinePage';
}

/** In the order in which they are offered. */
export const exportFormats: readonly ExportFormat[] = [
  {
    name: 'html',
    label: 'HTML',
    extension: 'html',
    description: 'Interactive timeline in one file that opens in a browser',
    content: 'timelinePage',
  },
  {
    name: 'ndjson',
    label: 'NDJSON',
    extension: 'ndjson',
    description: 'One JSON object per line, with vector clocks',
    content: exportNdjson,
  },
];
