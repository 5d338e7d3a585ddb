// `trace-concurrency import`: converts the trace or log of another tool.

import { makeRunId } from '../../host/launch/prepareRun.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { packRun } from '../../host/traces/packRun.ts';
import { fileFormatLabels, fileFormats } from '../../interchange/importFormats.ts';
import { formatQuantity } from '../../text/format.ts';
import { importHelp } from '../formats/help.ts';
import { loadFormats } from '../formats/loadFormats.ts';
import type { Installation } from '../installation.ts';
import { refuseToReplace, writeOutput } from '../output/output.ts';
import type { Subcommand } from '../subcommand.ts';
import { printable } from '../terminal/printable.ts';

export const importSubcommand: Subcommand = {
  help: importHelp,
  options: { out: 'value', format: 'value', parser: 'value', delimiter: 'value' },
  run: importFile,
};

async function importFile({ positionals, values }: ParsedOptions, installation: Installation): Promise<void> {
  const [path] = positionals;
  if (path === undefined || positionals.length > 1) throw new UsageError(`expected one file, found ${positionals.length}`);
  const [out, given, parser, delimiter] = ['out', 'format', 'parser', 'delimiter'].map((name) => values.get(name));
  if (out === undefined) throw new UsageError('expected an output file: -o FILE.ctrace');
  refuseToReplace([path], out);
  const format = fileFormats.find((known) => known === given);
  if (format !== given) throw new UsageError(`unknown format "${given}", expected ${fileFormats.join(', ')}`);
  if ((format ?? 'shiviz') !== 'shiviz' && (parser ?? delimiter) !== undefined)
    throw new UsageError('--parser and --delimiter apply only to --format shiviz');
  const result = loadFormats(installation).importPath(path, { runId: makeRunId(), format, parser, delimiter });
  if (typeof result === 'string') throw new UsageError(`${path}: ${result}`);
  const { run, events, messages } = result;
  await writeOutput(out, packRun(run), 0o600);
  const origin = run.manifest.imported!;
  const counts = `${formatQuantity(events, 'event')} and ${formatQuantity(messages, 'message')} of ${formatQuantity(run.threads.length, 'node')}`;
  for (const line of [`Imported ${counts} (${fileFormatLabels[result.format]}) into ${out}`, ...origin.notes])
    process.stderr.write(`${printable(line)}\n`);
}
