// `trace-concurrency run`: records a program, prints a summary, and exits like the program.

import { accessSync, constants } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { describeSystemError, reportAsUnwritable } from '../../host/errors.ts';
import { checkReplaceable } from '../../host/files/atomicFile.ts';
import { createFolders } from '../../host/files/createFolders.ts';
import { checkSameKind } from '../../host/files/outputKinds.ts';
import { withOtlp } from '../../host/flight/otlpUploads.ts';
import { uploadsTo } from '../../host/flight/uploads.ts';
import { takeLifeline } from '../../host/launch/lifeline.ts';
import { type RunRequest, runTraced } from '../../host/launch/runTraced.ts';
import { kindsOf, type ParsedOptions } from '../../host/options/parseOptions.ts';
import { readRecordingOptions } from '../../host/options/readRecording.ts';
import { RecordCount } from '../../host/runFolder/countRecords.ts';
import type { RunPaths } from '../../host/runFolder/runFolder.ts';
import { findUnpackedRun } from '../../host/runFolder/unpackedRun.ts';
import { exitLike } from '../../host/system/endings.ts';
import { asShortWork } from '../../host/system/shortWork.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { runOptions } from '../../model/contract/runOptions.ts';
import { isAuto } from '../../model/trace/survey.ts';
import { formatBytes, formatDuration, formatQuantity } from '../../text/format.ts';
import { readOtlpUrl } from '../arguments/otlpReceiver.ts';
import { readProgramWithVariables } from '../arguments/readProgram.ts';
import { readStoreOptions, withStoreDefaults } from '../arguments/storeOptions.ts';
import { failureOf } from '../exitCodes.ts';
import type { FoundNodes } from '../findNodes.ts';
import type { Installation } from '../installation.ts';
import { writeOutput } from '../output/output.ts';
import { runHelp } from '../recordingHelp.ts';
import type { Subcommand } from '../subcommand.ts';
import type { RunWithTrace } from '../summary/runReport.ts';
import { printSaves } from '../summary/savedText.ts';
import { printPreparation } from '../terminal/printPreparation.ts';
import { printNotice } from '../terminal/warnings.ts';

export const runSubcommand: Subcommand = {
  help: runHelp,
  options: kindsOf(runOptions),
  stopsAtPositional: true,
  run,
};

async function run(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const html = parsed.values.get('html');
  const request = createRequest(parsed, installation);
  if (html !== undefined) checkWritable(html);
  const lifeline = await takeLifeline(process.env);
  const found = isAuto(request.instances) ? await findAutoNodes({ ...request, lifeline }, parsed, installation) : undefined;
  if (found === null) return exitLike({ code: null, signal: 'SIGINT' });
  const stopProgress = parsed.flags.has('progress') ? showProgress(process.stderr) : undefined;
  const isQuiet = parsed.flags.has('quiet');
  const killed = isQuiet || request.out === undefined ? null : findUnpackedRun(request.out);
  if (killed?.isRunning === false)
    printNotice(`${request.out}: its last run ended without writing it; those records stay in ${killed.folder}`);
  if (!isQuiet && request.variablesIn !== undefined) noteValuesLeftOut(parsed);
  // In a file or a pipe, these lines would be mixed into the errors of the program.
  const showsPreparation = request.isDeep && process.stderr.isTTY && stopProgress === undefined;
  let stopPreparation: (() => void) | undefined;
  const onStart = (paths: RunPaths): void => {
    stopProgress?.started(paths);
    if (isQuiet) return;
    if (showsPreparation) stopPreparation = printPreparation(paths.folder);
    // Loaded while the program runs.
    void import('../summary/runReport.ts');
  };
  const { trace, ...result } = await runTraced({ ...request, ...found?.options, lifeline, onStart });
  stopProgress?.stop();
  stopPreparation?.();
  // Later errors are printed, but do not change the exit code.
  if (result.failure !== null) printNotice(result.failure);
  if (trace !== null) {
    const page = html === undefined ? null : await tryExportPage(html, trace, installation);
    if (!isQuiet) await tryReport({ ...result, trace, found }, page, parsed);
  }
  exitLike(result.ended);
}

async function findAutoNodes(
  request: RunRequest,
  parsed: ParsedOptions,
  { scheduler }: Installation,
): Promise<FoundNodes | null | undefined> {
  const { findNodes } = await import('../findNodes.ts');
  const { readConsent } = await import('../explore/consentOptions.ts');
  return findNodes({ ...request, scheduler, isInPlace: false, consent: readConsent(parsed) });
}

function createRequest(parsed: ParsedOptions, installation: Installation): RunRequest {
  const dist = dirname(installation.commandLine);
  return {
    ...readProgramWithVariables(parsed),
    out: parsed.values.get('out'),
    ...readRecordingOptions(withStoreDefaults(parsed)),
    saving: {
      ...printSaves(parsed.flags.has('quiet')),
      startUploads: withOtlp(readOtlpUrl(parsed), dist, uploadsTo(readStoreOptions(parsed), dist)),
    },
    preload: installation.preload,
  };
}

function noteValuesLeftOut(parsed: ParsedOptions): void {
  if (readStoreOptions(parsed)?.omitsValues)
    printNotice('uploads leave out the values of variables; to include them, add --store-variables');
  if (parsed.values.has('otlp'))
    printNotice('--otlp leaves out the values of variables; "export --variables" can send the inputs of calls');
}

/** Called before the program starts, so that a wrong path does not cost a whole run. */
function checkWritable(file: string): void {
  const folder = dirname(resolve(file));
  reportAsUnwritable(file, () => {
    createFolders(folder);
    accessSync(folder, constants.W_OK);
    checkReplaceable(file);
    checkSameKind(file, 'export');
  });
}

async function tryExportPage(html: string, trace: string, installation: Installation): Promise<string | null> {
  try {
    const { standalonePage } = await import('../output/htmlExport.ts');
    await writeOutput(html, standalonePage(installation.timelinePage, readRecordedRun(trace)), 0o600);
    return html;
  } catch (error) {
    printNotice(describe(error));
    return null;
  }
}

async function tryReport(result: RunWithTrace, page: string | null, parsed: ParsedOptions): Promise<void> {
  try {
    const { reportRun } = await import('../summary/runReport.ts');
    const report = (): void => reportRun(result, page, parsed.flags.has('json'), process.stderr, parsed);
    // The report of `--deep` reads the whole run, which can take so long that the optimizing compiler pays off.
    if (parsed.flags.has('deep')) report();
    else asShortWork(report);
  } catch (error) {
    printNotice(`cannot print the summary: ${describe(error)}; the trace is ${result.trace}`);
  }
}

function describe(error: unknown): string {
  try {
    return failureOf(error, 'run').line.replace(/^trace-concurrency: /, '');
  } catch {
    return describeSystemError(error);
  }
}

const intervalMs = 500;

interface Progress {
  readonly started: (place: RunPaths) => void;
  readonly stop: () => void;
}

/** Prints the progress of a recording. Updates one line on a terminal; otherwise prints a new line each time. */
function showProgress(stream: NodeJS.WriteStream): Progress {
  let timer: NodeJS.Timeout | undefined;
  const [begin, end] = stream.isTTY ? ['\r', '\u001b[K'] : ['', '\n'];
  return {
    started({ folder }) {
      const startedAt = performance.now();
      const recorded = new RecordCount(folder);
      timer = setInterval(() => stream.write(`${begin}${progressLine(recorded, (performance.now() - startedAt) * 1e6)}${end}`), intervalMs);
    },
    stop() {
      clearInterval(timer);
      if (stream.isTTY) stream.write(`${begin}${end}`);
    },
  };
}

function progressLine(recorded: RecordCount, elapsedNs: number): string {
  const { threads, bytes } = recorded.readSize();
  return `recording ${formatDuration(elapsedNs)}: ${formatQuantity(threads, 'thread')}, ${formatBytes(bytes)}`;
}
