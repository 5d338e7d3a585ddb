// Replays a failure in a terminal or under the debugger.

import { join, sep } from 'node:path';
import * as vscode from 'vscode';
import { replayKey } from '../debug/configurations.ts';
import type { DebugRuns } from '../debug/debugRuns.ts';
import { nameOfProgram } from '../runName.ts';
import { type RunDependencies, tracePathInWorkspace, trackRun } from '../runs/startRun.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';
import { readSettings } from '../settings.ts';
import type { TerminalRun } from '../terminal/terminalRun.ts';
import { findWorkspaceFile } from '../workspaceFile.ts';
import { DebuggedReplay } from './debuggedReplay.ts';
import { type FailedExploration, replayArguments } from './exploration.ts';
import { resetOptions } from './realServers.ts';

export async function replayFailure(failed: FailedExploration, dist: string): Promise<void> {
  const { program, node, environment } = failed;
  if (!(await saveBeforeRun())) return;
  const run: TerminalRun = {
    parentPid: process.pid,
    report: null,
    findings: null,
    stop: null,
    args: replayArguments(failed, ...optionsFor(failed)),
    closingText: vscode.l10n.t('Program ended ({0}). Press any key to close the terminal.'),
  };
  const terminal = vscode.window.createTerminal({
    name: vscode.l10n.t('{0} (replay)', nameOfProgram(program)),
    iconPath: new vscode.ThemeIcon('debug-restart'),
    shellPath: node,
    shellArgs: [join(dist, 'terminalMain.cjs'), JSON.stringify(run)],
    cwd: program.cwd,
    env: environment,
    isTransient: true,
  });
  terminal.show(true);
}

function optionsFor({ isInPlace, program, replayTail }: FailedExploration): readonly string[] {
  const isOfCluster = replayTail !== undefined;
  return [...(isInPlace ? ['--in-place'] : []), ...(isOfCluster ? [] : resetOptions(program))];
}

function showDebugConsole(): Thenable<unknown> {
  return vscode.commands.executeCommand('workbench.panel.repl.view.focus', { preserveFocus: true });
}

export async function debugFailure(failed: FailedExploration, dependencies: RunDependencies, debugRuns: DebugRuns): Promise<void> {
  if (!(await saveBeforeRun())) return;
  const { program, node, environment } = failed;
  const dist = dependencies.context.asAbsolutePath('dist');
  const file = tracePathInWorkspace(program, dependencies.context);
  const name = vscode.l10n.t('{0} (replay)', nameOfProgram(program));
  const breakpoints = breakpointsFor(failed);
  vscode.debug.addBreakpoints(breakpoints);
  let session: vscode.DebugSession | undefined;
  const run = new DebuggedReplay(program, file, () => session && void vscode.debug.stopDebugging(session));
  const isOwn = ({ configuration, parentSession }: vscode.DebugSession): boolean =>
    parentSession === undefined && configuration.name === name;
  const listeners = vscode.Disposable.from(
    vscode.debug.onDidStartDebugSession((started) => {
      if (isOwn(started)) session ??= started;
    }),
    vscode.debug.onDidTerminateDebugSession((ended) => {
      if (!isOwn(ended)) return;
      cleanUp();
      // The timeline has covered the result.
      void showDebugConsole();
    }),
  );
  void run.visible.then(async (isStarted) => {
    if (!isStarted) return;
    void trackRun(run, readSettings(program.folder?.uri), dependencies);
    await debugRuns.follow(run, true);
  });
  const cleanUp = (): void => {
    listeners.dispose();
    run.sessionEnded();
    vscode.debug.removeBreakpoints(breakpoints);
  };
  // A console that is first opened after the end of this session would show the oldest session instead.
  await showDebugConsole();
  const isStarted = await vscode.debug.startDebugging(program.folder, {
    type: 'node',
    request: 'launch',
    name,
    runtimeExecutable: node,
    program: join(dist, 'cli.cjs'),
    args: replayArguments(failed, '--debug', '--trace', file, ...optionsFor(failed)),
    cwd: program.cwd,
    env: environment,
    // The command line prints the output of the program, so the console of the program would repeat it.
    outputCapture: 'std',
    // Lets the command line end the program and delete its logs.
    killBehavior: 'polite',
    skipFiles: ['<node_internals>/**', `${dist.replaceAll(sep, '/')}/**`],
    traceConcurrency: false,
    [replayKey]: true,
    // With validation, js-debug would show the instrumented code, because it differs from the file.
    enableContentValidation: false,
  });
  if (!isStarted) cleanUp();
}

/** Without a breakpoint, the session would end at once. So unless the user has one, it stops at the lines of the two events. */
function breakpointsFor({ failure }: FailedExploration): readonly vscode.Breakpoint[] {
  if (vscode.debug.breakpoints.some(({ enabled }) => enabled)) return [];
  const places = new Map(failure.story.order?.flatMap(({ place }) => (place === null ? [] : [[`${place.file}:${place.line}`, place]])));
  return [...places.values()].flatMap(({ file, line }) => {
    const uri = findWorkspaceFile(file);
    return uri === null ? [] : [new vscode.SourceBreakpoint(new vscode.Location(uri, new vscode.Position(line - 1, 0)))];
  });
}
