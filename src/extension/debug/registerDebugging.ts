// Connects VS Code's JavaScript debugger with recording and with the timelines.

import { join } from 'node:path';
import * as vscode from 'vscode';
import type { CommandHandlers } from '../commandTable.ts';
import type { AutoRuns } from '../runs/autoRuns.ts';
import { realPath } from '../workspacePath.ts';
import { debugCurrentFile, isRecordedThread, nodeDebugTypes, registerConfigurations } from './configurations.ts';
import { DebuggedThread } from './debuggedThread.ts';
import { type DebugRuns, debugTag, noDebugTag } from './debugRuns.ts';
import { openDebugTerminal, registerDebugTerminals } from './debugTerminals.ts';

export function registerDebugging(runs: DebugRuns, autoRuns: AutoRuns, extensionPath: string): vscode.Disposable {
  const dist = realPath(join(extensionPath, 'dist'));
  const createDebugAdapterTracker = (session: vscode.DebugSession): DebuggedThread | undefined => {
    if (!isRecordedThread(session)) return undefined;
    const thread = new DebuggedThread(session, dist, (focus) => runs.update(focus));
    runs.threads.set(session.id, thread);
    return thread;
  };
  return vscode.Disposable.from(
    registerConfigurations(autoRuns, dist),
    registerDebugTerminals(autoRuns),
    ...nodeDebugTypes.map((type) => vscode.debug.registerDebugAdapterTrackerFactory(type, { createDebugAdapterTracker })),
    autoRuns.onDidStart((run, tag) => {
      if (tag === debugTag || tag === noDebugTag) void runs.follow(run, tag === debugTag);
    }),
    vscode.debug.onDidChangeActiveStackItem((item) => {
      if (item instanceof vscode.DebugStackFrame) void runs.threads.get(item.session.id)?.focusFrame(item.frameId);
    }),
    vscode.debug.onDidTerminateDebugSession(({ id }) => {
      if (runs.threads.delete(id)) runs.update(null);
    }),
  );
}

export function debugCommands(autoRuns: AutoRuns): CommandHandlers<'debugCurrentFile' | 'openDebugTerminal'> {
  return {
    debugCurrentFile: (uri) => debugCurrentFile(uri instanceof vscode.Uri ? uri : undefined),
    openDebugTerminal: () => openDebugTerminal(autoRuns),
  };
}
