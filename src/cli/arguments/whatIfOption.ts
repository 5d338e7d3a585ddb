// The option `--what-if FILE:LINE` of `check`.

import { resolve } from 'node:path';
import { type Prediction, predictLine } from '../../analysis/path/predictions.ts';
import { canPredict } from '../../analysis/path/whatIf.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { printable } from '../terminal/printable.ts';
import { UsageError } from './usageError.ts';

/** @throws UsageError if the option names no line with waits, or the trace allows no prediction */
export function predictOption(trace: Trace, option: string): Prediction {
  const [, name, line] = /^(.+?):(\d+)(?::\d+)?$/.exec(option) ?? [];
  if (name === undefined) throw new UsageError(`--what-if expects FILE:LINE, such as app.ts:12, found ${JSON.stringify(option)}`);
  if (!canPredict(trace))
    throw new UsageError('--what-if needs the whole trace of a program that exited, at level full, without gaps or pauses in a debugger');
  const [file, ...more] = filesNamed(trace, name);
  if (more.length > 0) throw new UsageError(printable(`--what-if: ${name} can be ${file} or ${more[0]}; use a longer path`));
  const prediction = file === undefined ? null : predictLine(trace, { file, line: Number(line) });
  if (prediction === null) throw new UsageError(`--what-if: no wait ended at ${option}; use the line of an await or a timer`);
  return prediction;
}

/** The end of a path is enough, because the trace may be from another machine. */
function filesNamed({ sources, strings }: Trace, name: string): readonly string[] {
  const files = new Set(Array.from(sources.file, (file) => strings[file]!));
  const withSlashes = (path: string): string => `/${path.replaceAll('\\', '/')}`;
  return files.has(resolve(name)) ? [resolve(name)] : [...files].filter((file) => withSlashes(file).endsWith(withSlashes(name)));
}
