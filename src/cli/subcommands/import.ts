// `trace-concurrency import`: converts the trace or log of another tool.

import { countAll } from '../../analysis/summary/summary.ts';
import { makeRunId } from '../../host/launch/prepareRun.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { packRun } from '../../host/traces/packRun.ts';
import { type FileFormat, fileFormatLabels, sourceOf } from '../../model/stored/imported.ts';
import { totalsOf } from '../../replay/totals/runTotals.ts';
import { importHelp } from '../formats/help.ts';
import { loadFormats } from '../formats/loadFormats.ts';
import type { Installation } from '../installation.ts';
import { refuseToReplace, writeOutput } from '../output/output.ts';
import type { Subcommand } from '../subcommand.ts';
import { countTexts } from '../summary/summaryText.ts';
import { printable } from '../terminal/printable.ts';

const fileFormats = Object.keys(fileFormatLabels) as readonly FileFormat[];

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
  const run = loadFormats(installation).importPath(path, { runId: makeRunId(), format, parser, delimiter });
  if (typeof run === 'string') throw new UsageError(`${path}: ${run}`);
  await writeOutput(out, packRun(run), 0o600);
  const source = sourceOf(run.manifest.imported!);
  const counts = countTexts(countAll(totalsOf(run.manifest, run.threads))).join(' · ');
  for (const line of [`Imported ${source.file} (${fileFormatLabels[source.format]}) into ${out}`, counts, ...source.notes])
    process.stderr.write(`${printable(line)}\n`);
}
