// A run in the integrated terminal: starts it, shows the terminal when there is a reason, pauses and resumes recording, and stops it.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as vscode from 'vscode';
import type { NodeInUse } from '../../host/nodes/nodeVersion.ts';
import { pauseRecording, resumeRecording } from '../../host/runFolder/pauseAndResume.ts';
import { isRunning } from '../../host/runFolder/writers.ts';
import { replaceText } from '../../host/system/fileEntries.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { manifestFileName } from '../../model/contract/launch.ts';
import { makeTemporaryFolder, removeOwn } from '../../ownFiles/ownFiles.ts';
import type { Recording } from '../choices.ts';
import type { Program } from '../program.ts';
import { identityOf } from '../program.ts';
import { nameOfProgram } from '../runName.ts';
import type { RunReport, TerminalRun } from '../terminal/terminalRun.ts';
import type { ActiveRun, RunEnd } from './activeRun.ts';
import { linkOutput } from './outputLinks.ts';
import type { OutputWatcher } from './outputWatcher.ts';
import { readsInput } from './readsInput.ts';
import { showPreparation } from './showPreparation.ts';

const pollMs = 100;
/** Shorter than {@link pollMs}, because the timeline waits for it. */
const visiblePollMs = 20;
/** If VS Code does not pass on the output within this time, any output opens the terminal. */
const integrationTimeoutMs = 10_000;

/** For the terminal of each run that has ended, the key of its program. The next run of that program replaces the terminal. */
const idleTerminals = new WeakMap<vscode.Terminal, string>();

export interface LaunchOptions {
  readonly program: Program;
  readonly node: NodeInUse;
  /** Path of the `.ctrace` file that the run will create. */
  readonly file: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly recording: Recording;
  /** The folder with the built bundles. */
  readonly dist: string;
  readonly output: OutputWatcher;
  /** Whether the timeline of the run is in the panel, where the terminal would cover it. */
  readonly sharesPanel: () => boolean;
}

export class LaunchedRun implements ActiveRun {
  readonly program: Program;
  readonly file: string;
  readonly ended: Promise<RunEnd>;
  readonly visible: Promise<boolean>;
  readonly endsWithWindow = true;
  isPaused: boolean;
  #isShown = false;
  #isStopped = false;
  readonly #terminal: vscode.Terminal;
  readonly #report: string;
  readonly #output: OutputWatcher;
  readonly #sharesPanel: () => boolean;

  constructor(options: LaunchOptions) {
    const { program, file } = options;
    this.program = program;
    this.file = file;
    this.isPaused = options.recording.args.includes('--paused');

    this.#report = join(makeTemporaryFolder(tmpdir()), 'report.json');
    this.#terminal = vscode.window.createTerminal(terminalOptions(options, this.#report));
    if (options.recording.args.includes('--variables')) linkOutput(this.#terminal, options.file);
    this.#output = options.output;
    this.#sharesPanel = options.sharesPanel;
    this.#output.watch(this.#terminal, {
      trace: vscode.Uri.file(this.file),
      show: () => this.#showOnce(),
      onLines: () => this.#showUnlessCovering(),
    });
    // Not earlier, because the panel closes with its last terminal.
    void this.#terminal.processId.then(() => this.#closeEarlierTerminals());
    if (readsInput(program)) this.show();
    this.ended = this.#awaitEnd();
    this.visible = this.#awaitStart();
    if (options.recording.args.includes('--deep')) showPreparation(this);
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  get isOver(): boolean {
    return this.#isStopped || idleTerminals.has(this.#terminal) || existsSync(this.file);
  }

  setPaused(isPaused: boolean): void {
    if (isPaused) pauseRecording(runFolderOf(this.file));
    else resumeRecording(runFolderOf(this.file));
    this.isPaused = isPaused;
  }

  /** Keeps the focus where it is. */
  show(): void {
    this.#isShown = true;
    this.#output.hide(this.#terminal);
    this.#terminal.show(true);
  }

  #showOnce(): void {
    if (!this.#isShown && this.#terminal.exitStatus === undefined) this.show();
  }

  #showUnlessCovering(): void {
    if (!this.#sharesPanel()) this.#showOnce();
  }

  /** Prints a text after the program's output. Call it once, after the run has ended, also if the text is empty. */
  printFindings(text: string): void {
    const report = this.#readReport();
    const file = findingsFileOf(this.#report);
    if (report === null || !isRunning(report.terminal)) {
      removeOwn(dirname(file));
      return;
    }
    replaceText(file, text);
  }

  #closeEarlierTerminals(): void {
    for (const terminal of vscode.window.terminals)
      if (terminal !== this.#terminal && idleTerminals.get(terminal) === identityOf(this.program)) terminal.dispose();
  }

  stop(): void {
    this.#isStopped = true;
    // Closing the terminal ends the run too, for example if the disk is full.
    if (this.#readReport() === null || valueOrNull(() => writeFileSync(stopFileOf(this.#report), '')) === null) this.#terminal.dispose();
  }

  /** A start has no time limit, because a busy machine can make it take any time. */
  #awaitStart(): Promise<boolean> {
    const manifest = join(runFolderOf(this.file), manifestFileName);
    const started = Promise.withResolvers<boolean>();
    const timer = setInterval(() => existsSync(manifest) && started.resolve(true), visiblePollMs);
    void this.ended.then(({ trace }) => started.resolve(trace));
    return started.promise.finally(() => clearInterval(timer));
  }

  async #awaitEnd(): Promise<RunEnd> {
    let hasOutput = false;
    for (;;) {
      const report = this.#readReport();
      const ended = report?.ended ?? null;
      const hasFailed = ended !== null && ended.code !== 0 && !this.#isStopped;
      if (hasFailed) this.#showUnlessCovering();
      if (report?.hasOutput && !hasOutput)
        setTimeout(() => this.#output.isReading(this.#terminal) || this.#showOnce(), integrationTimeoutMs);
      hasOutput ||= report?.hasOutput === true;
      // If the terminal was killed, the command line continues to run until it has ended the program and packed the trace.
      const isCommandLineRunning = report !== null && isRunning(report.commandLine);
      if (ended !== null || (this.#terminal.exitStatus !== undefined && !isCommandLineRunning)) {
        idleTerminals.set(this.#terminal, identityOf(this.program));
        return { trace: existsSync(this.file), code: ended?.code ?? null, signal: ended?.signal ?? null };
      }
      await sleep(pollMs);
    }
  }

  /** Null if it is not written yet. */
  #readReport(): RunReport | null {
    return valueOrNull(() => JSON.parse(readFileSync(this.#report, 'utf8')) as RunReport);
  }
}

function findingsFileOf(report: string): string {
  return join(dirname(report), 'findings.txt');
}

function stopFileOf(report: string): string {
  return join(dirname(report), 'stop');
}

function terminalOptions({ program, node, file, environment, recording, dist }: LaunchOptions, report: string): vscode.TerminalOptions {
  const run: TerminalRun = {
    parentPid: process.pid,
    report,
    findings: findingsFileOf(report),
    stop: stopFileOf(report),
    args: [
      // The summary of the command line is long enough to push the program's last output, such as its error, out of view.
      ...(program.kind === 'process' ? ['attach'] : ['run', '--quiet', '--node', node.path]),
      ...['--out', file],
      ...recording.args,
      ...(program.kind === 'command' ? ['--'] : []),
      ...program.args,
    ],
    closingText:
      program.kind === 'process'
        ? vscode.l10n.t('Recording ended. Press any key to close the terminal.')
        : vscode.l10n.t('Program ended ({0}). Press any key to close the terminal.'),
    ...(program.kind !== 'process' && { stoppedText: vscode.l10n.t('Program stopped. Press any key to close the terminal.') }),
  };
  return {
    name: vscode.l10n.t('{0} (traced)', nameOfProgram(program)),
    iconPath: new vscode.ThemeIcon('graph-scatter'),
    shellPath: node.path,
    shellArgs: [join(dist, 'terminalMain.cjs'), JSON.stringify(run)],
    cwd: program.cwd,
    env: environment,
    // The run ends with the window, so the terminal must not be restored after a reload.
    isTransient: true,
  };
}
