// The options of `trace-concurrency/register`, from its environment variable.

import { resolve } from 'node:path';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { parseOptions } from '../arguments/options.ts';
import { readRecordingOptions, recordingOptions } from '../arguments/recordingOptions.ts';
import { UsageError } from '../arguments/usageError.ts';

export const optionsVariable = 'TRACE_CONCURRENCY_OPTIONS';

/** The program runs unattended, so its recording is small, and is only kept if something has gone wrong. */
const defaults = { limit: '100MB', 'save-on': 'exit,error' };

export type RegisterOptions = ReturnType<typeof readRecordingOptions> & { readonly traces: string };

/** @throws UsageError */
export function readRegisterOptions(text: string): RegisterOptions {
  const parsed = parseOptions(splitWords(text), { ...recordingOptions, traces: 'value' }, false);
  if (parsed.positionals.length > 0) throw new UsageError(`expected only options, found ${JSON.stringify(parsed.positionals[0])}`);
  const values = new Map([...Object.entries(defaults), ...parsed.values]);
  return { ...readRecordingOptions({ ...parsed, values }), traces: resolve(values.get('traces') ?? tracesFolderName) };
}

/** As in NODE_OPTIONS, double quotes keep spaces. */
function splitWords(text: string): readonly string[] {
  if (text.split('"').length % 2 === 0) throw new UsageError('expected a closing quote, found the end');
  return (text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));
}
