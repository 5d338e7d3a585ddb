// `trace-concurrency pull`: fetches the records of a trace id or a time from a store, with those of the peers, and merges them.

import { dirname } from 'node:path';
import { HostError } from '../../host/errors.ts';
import { loadBundle } from '../../host/files/loadBundle.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { readQuantity } from '../../host/options/readRecording.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { isTraceId } from '../../model/contract/traceId.ts';
import { parseDuration } from '../../model/texts/quantities.ts';
import type { PullListener, PullQuery } from '../../store/findBundles.ts';
import { parseStore } from '../arguments/storeOptions.ts';
import { exitCodes } from '../exitCodes.ts';
import type { Installation } from '../installation.ts';
import { pullHelp } from '../machinesHelp.ts';
import type { Subcommand } from '../subcommand.ts';
import { printNotice } from '../terminal/warnings.ts';
import { writeMerged } from './merge.ts';

export const pullSubcommand: Subcommand = {
  help: pullHelp,
  options: { 'trace-id': 'value', at: 'value', for: 'value', machine: 'values', out: 'value', progress: 'flag' },
  run: pull,
};

async function pull(parsed: ParsedOptions, { commandLine }: Installation): Promise<void> {
  const { positionals, values, flags } = parsed;
  if (positionals.length !== 1) throw new UsageError(`expected one store, found ${positionals.length}`);
  const [location, query, out] = [parseStore(positionals[0]!), readQuery(parsed), values.get('out')];
  if (out === undefined) throw new UsageError('expected an output file: -o FILE.ctrace');
  const listener = createListener(flags.has('progress'));
  const pulled = await loadBundle<typeof import('../../store/main.ts')>(dirname(commandLine), 'store').pull(location, query, listener);
  if (process.stderr.isTTY) process.stderr.write(clearLine);
  if ('problem' in pulled) throw new HostError('INPUT_MISSING', `${location}: ${pulled.problem}`);
  if (pulled.runs.length > 0)
    return writeMerged(
      pulled.runs.map((run) => ({ name: run.manifest.machine.hostname, run })),
      out,
    );
  const where = query.machines.length === 0 ? '' : ` of a machine with the host name ${query.machines.join(' or ')}`;
  printNotice(`${location} has no such records${where}. Without --store-all, a store gets only the seconds around triggers.`);
  process.exitCode = exitCodes.notFound;
}

function readQuery(parsed: ParsedOptions): PullQuery {
  const { values } = parsed;
  const [traceId, at] = [values.get('trace-id')?.toLowerCase(), values.get('at')];
  if (traceId === undefined && at === undefined) throw new UsageError('expected --trace-id ID or --at TIME');
  if (at === undefined && values.has('for')) throw new UsageError('--for needs --at');
  if (traceId !== undefined && !isTraceId(traceId))
    throw new UsageError(`--trace-id: expected 32 hexadecimal digits, found ${JSON.stringify(traceId)}`);
  const forMs = (readQuantity(parsed, 'for', parseDuration, 'a duration such as 30s or 2m') ?? 30e9) / 1e6;
  const fromMs = at === undefined ? undefined : parseTime(at);
  const machines = values.get('machine')?.split(',') ?? [];
  return { traceId, range: fromMs === undefined ? undefined : { fromMs, toMs: fromMs + forMs }, machines };
}

/** ISO 8601, in local time unless it names a zone. Also with a space for the T, as logs have it. */
function parseTime(text: string): number {
  const ms = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/i.test(text) ? Date.parse(text) : Number.NaN;
  if (Number.isNaN(ms)) throw new UsageError(`--at: expected a time such as 2026-11-21T09:15:30Z, found ${JSON.stringify(text)}`);
  return ms;
}

const clearLine = '\r\u001b[K';

/** On a terminal, the progress is one line that changes. */
function createListener(printsLines: boolean): PullListener {
  const { stderr } = process;
  return {
    onProgress(step, done, total) {
      if (stderr.isTTY) stderr.write(`${clearLine}${step}: ${done} of ${total}`);
      else if (printsLines) stderr.write(`${step}: ${done} of ${total}\n`);
    },
    onWarning(text) {
      if (stderr.isTTY) stderr.write(clearLine);
      printNotice(`warning: ${text}`);
    },
  };
}
