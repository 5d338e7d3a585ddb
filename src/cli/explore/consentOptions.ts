// Reads `--allow` and `--ask`, and asks the user before a real action is repeated.

import { isatty } from 'node:tty';
import { isAllowable } from '../../host/explore/allowList.ts';
import { Consent, type ConsentOptions } from '../../host/explore/consent.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import type { RealAction } from '../../model/schedule/consent.ts';
import type { ConsentQuestion } from '../../model/schedule/report.ts';
import { describeActions } from '../../report/realActions.ts';
import { printNotice } from '../terminal/warnings.ts';
import { readsYes } from './question.ts';

/** @throws UsageError */
export function readConsent(parsed: ParsedOptions, overrides: ConsentOptions = {}): Consent {
  return new Consent({ allowed: readAllowed(parsed), isResetAllowed: parsed.values.has('reset'), ask: chooseAsker(parsed), ...overrides });
}

/** @throws UsageError */
export function readAllowed({ lists }: ParsedOptions): readonly string[] {
  const values = lists?.get('allow') ?? [];
  const wrong = values.find((value) => !isAllowable(value));
  if (wrong === undefined) return values;
  throw new UsageError(
    `--allow: expected a host without a port, a local server such as localhost:5432, a path or a program, found ${JSON.stringify(wrong)}`,
  );
}

function chooseAsker({ flags }: ParsedOptions): ConsentOptions['ask'] {
  if (isatty(0) && isatty(2)) return askInWords;
  if (!flags.has('ask')) return undefined;
  return flags.has('json') ? askInJson : askInWords;
}

function askInWords(actions: readonly RealAction[], signal: AbortSignal): Promise<boolean> {
  // The line can have the progress of the search.
  if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
  for (const sentence of describeActions(actions)) printNotice(sentence);
  printNotice('Allow this in every further run? Nothing undoes it. (y/N)', process.stderr.isTTY ? ' ' : '\n');
  return readsYes(signal);
}

function askInJson(actions: readonly RealAction[], signal: AbortSignal): Promise<boolean> {
  process.stderr.write(`${JSON.stringify({ actions } satisfies ConsentQuestion)}\n`);
  return readsYes(signal);
}
