// The histories of the things of a line. It is also the format of `history --json`.

import { historiesAtLine } from '../../analysis/left/describeHistory.ts';
import type { ThingKind } from '../../model/kinds/thingKinds.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { translateText } from '../../text/translate.ts';
import { UsageError } from '../arguments/usageError.ts';
import { printable } from '../terminal/printable.ts';

/** Fields may be added, but not removed or changed, without a new version. */
export interface HistoryReport {
  readonly version: 1;
  /** Includes the things that are not listed. */
  readonly count: number;
  readonly things: readonly {
    readonly kind: ThingKind;
    readonly title: string;
    readonly steps: readonly { readonly timeNs: number; readonly message: string; readonly place: SourceLocation | null }[];
  }[];
}

/** `target`: `FILE:LINE`, where the end of the path is enough. @throws UsageError if it names no line with things */
export function reportHistory(trace: Trace, target: string): HistoryReport {
  const [, name, line] = /^(.+?):(\d+)(?::\d+)?$/.exec(target) ?? [];
  if (name === undefined) throw new UsageError(printable(`expected FILE:LINE, such as app.ts:12, found ${JSON.stringify(target)}`));
  const withSlashes = (path: string): string => `/${path.replaceAll('\\', '/').replace(/^(?:\.?\/)+/, '')}`;
  const { things, count } = historiesAtLine(trace, (at) => at.line === Number(line) && withSlashes(at.file).endsWith(withSlashes(name)));
  if (count === 0)
    throw new UsageError(
      printable(
        `found no resource at ${target}; expected a line that has made or used a timer, stream, file, child process or lock, at level full`,
      ),
    );
  return {
    version: 1,
    count,
    things: things.map(({ kind, title, steps }) => ({
      kind,
      title: translateText(title),
      steps: steps.map(({ timeNs, message, location }) => ({
        timeNs: Math.round(timeNs),
        message: translateText(message),
        place: location,
      })),
    })),
  };
}
