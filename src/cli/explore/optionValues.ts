// Reads the options that `explore` and `replay` have in common.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readQuantity } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { parseCount, parseDuration } from '../../model/texts/quantities.ts';

/** Timers can't wait longer. */
const maxMs = 2 ** 31 - 1;

/** Both return null if the option is not given. @throws UsageError */
export function readMs(parsed: ParsedOptions, option: string): number | null {
  const ns = readQuantity(parsed, option, parseDuration, 'a duration such as 30s, 500ms or 2m');
  return ns === null ? null : Math.min(ns / 1e6, maxMs);
}

export function readCount(parsed: ParsedOptions, option: string): number | null {
  return readQuantity(parsed, option, parseCount, 'a number greater than 0');
}

/** An empty command is probably a variable that is not set. @throws UsageError */
export function readReset({ values }: ParsedOptions): string | undefined {
  const command = values.get('reset');
  if (command?.trim() === '') throw new UsageError('--reset: expected a command, found nothing');
  return command;
}
