// `trace-concurrency find`: lists the traces that contain the requests of a distributed trace.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ownerOf } from '../../analysis/attribution/owners.ts';
import { callWithInputs } from '../../analysis/calls/callInputs.ts';
import { describeSystemError, HostError } from '../../host/errors.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { manifestFileName, tracesFolderName } from '../../model/contract/launch.ts';
import { isTraceId } from '../../model/contract/traceId.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { excerptOf, type TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatDuration, formatInstant } from '../../text/format.ts';
import { exitCodes } from '../exitCodes.ts';
import { findHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { printable } from '../terminal/printable.ts';
import { showPath } from '../terminal/style.ts';

export const findSubcommand: Subcommand = { help: findHelp, options: {}, run: find };

function find({ positionals: [given, ...places] }: ParsedOptions): void {
  const id = given?.toLowerCase();
  if (!isTraceId(id)) throw new UsageError(`expected a trace id of 32 hexadecimal digits, found ${JSON.stringify(given) ?? 'nothing'}`);
  const paths = (places.length === 0 ? [tracesFolderName] : places).flatMap(listTraces);
  const lines = paths.flatMap((path) => tryFind(path, id).map((text) => `${showPath(path)}: ${printable(text)}\n`));
  process.stdout.write(lines.join(''));
  if (lines.length > 0) return;
  process.stderr.write(
    `No recorded request has this trace id. It is missing while a request is open, and for most fast requests under load. Traces searched: ${paths.length}\n`,
  );
  process.exitCode = exitCodes.notFound;
}

function listTraces(place: string): readonly string[] {
  const isRun = (path: string): boolean => existsSync(join(path, manifestFileName));
  try {
    if (!statSync(place).isDirectory() || isRun(place)) return [place];
    const entries = readdirSync(place, { withFileTypes: true });
    const traces = entries.filter((entry) => (entry.isFile() ? entry.name.endsWith('.ctrace') : isRun(join(place, entry.name))));
    return traces.map(({ name }) => join(place, name)).sort();
  } catch (error) {
    throw new HostError('INPUT_MISSING', `${place}: cannot be read: ${describeSystemError(error)}`, { cause: error });
  }
}

/** One damaged file does not end the search. */
function tryFind(path: string, id: string): readonly string[] {
  try {
    const run = readRecordedRun(path);
    const found = findSections(run, id).flatMap((range) => describeRequests(replayRun(path, excerptOf(run, range)), id));
    return [...new Set(found)];
  } catch (error) {
    process.stderr.write(`trace-concurrency: skipped ${showPath(path)}: ${describeSystemError(error).replace(`${path}: `, '')}\n`);
    return [];
  }
}

/** The start of each section whose bytes contain the id. Only these are replayed, which takes much longer than reading. */
function findSections({ threads }: RecordedRun, id: string): readonly TimeRange[] {
  const starts = new Set<number>();
  for (const { frames } of threads) {
    let sectionNs = 0;
    for (const { startNs, payload } of frames) {
      sectionNs = startNs ?? sectionNs;
      if (Buffer.from(payload.buffer, payload.byteOffset, payload.length).includes(id)) starts.add(sectionNs);
    }
  }
  // A section repeats only the oldest open requests. The others may have started in the section before.
  return [...starts].map((startNs) => ({ fromNs: Math.max(0, startNs - 1), toNs: startNs + 1 }));
}

function describeRequests(trace: Trace, id: string): readonly string[] {
  const { spans, strings } = trace;
  const found = Array.from({ length: spans.count }, (_, span) => span).filter((span) => strings[spans.traceId[span]!] === id);
  return found.map((span) => {
    const [startNs, endNs] = [spans.startNs.at(span), spans.endNs.at(span)];
    const facts = [strings[spans.name[span]!], firstCallOf(trace, span), strings[spans.detail[span]!], formatDuration(endNs - startNs)];
    return `${facts.filter(Boolean).join(', ')}, starting at ${formatInstant(startNs)}`;
  });
}

/** The first call for a request that has recorded inputs. */
function firstCallOf(trace: Trace, span: SpanIndex): string | null {
  if (trace.values === undefined) return null;
  for (let task = 0; task < trace.tasks.count; task++) {
    const call = ownerOf(trace, task)?.span === span ? callWithInputs(trace, task) : null;
    if (call !== null) return call;
  }
  return null;
}
