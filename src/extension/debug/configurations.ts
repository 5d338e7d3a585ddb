// Adds recording to the debug configurations that ask for it, and provides the debugger type "Node.js with Timeline".

import { readFileSync } from 'node:fs';
import { basename, dirname, sep } from 'node:path';
import { parseEnv } from 'node:util';
import * as vscode from 'vscode';
import { autoVariable } from '../../host/auto/autoRecording.ts';
import type { RecordingRequest } from '../../host/options/readRecording.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { pathOf } from '../pathOf.ts';
import { currentFile } from '../program.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import type { AutoRuns } from '../runs/autoRuns.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';
import { readSettings } from '../settings.ts';
import { appOf } from '../subproject.ts';
import { debugTag, noDebugTag } from './debugRuns.ts';
import { hasRecordedTerminal } from './debugTerminals.ts';
import { readLaunchOptions } from './launchOptions.ts';
import { withSupportedNode } from './supportedNode.ts';

/** The types of js-debug. It has replaced `node` by the first one when variables are substituted. */
export const nodeDebugTypes: readonly string[] = ['pwa-node', 'node-terminal'];

/** Marks the configuration of Debug Current File, which runs TypeScript like Run Current File. */
const currentFileKey = '__traceConcurrencyFile';

/** Marks the configuration of Debug This Failure, whose program is recorded by the command line. */
export const replayKey = '__traceConcurrencyReplay';

export function registerConfigurations(autoRuns: AutoRuns, dist: string): vscode.Disposable {
  const accepted = new Set<string>();
  const provider: vscode.DebugConfigurationProvider = {
    async resolveDebugConfigurationWithSubstitutedVariables(folder, given) {
      if (!shouldRecord(folder, given)) return withoutRecording(folder, given);
      // VS Code has tried to save, but it also starts if that has failed.
      if (savesBeforeStart(given) && !(await saveBeforeRun())) return undefined;
      const options = optionsOf(folder, given);
      if (options === null) return null;
      const config = await withSupportedNode(folder, given, accepted);
      if (config === undefined) return undefined;
      const isDebugged = config.noDebug !== true;
      const request = {
        folder,
        options,
        tag: isDebugged ? debugTag : noDebugTag,
        isDebugged,
        replacesTool: config[currentFileKey] === true,
      };
      const env = { ...config.env, ...autoRuns.environmentFor(request, configuredEnvironment(config)) };
      const skipFiles = [...(config.skipFiles ?? []), `${dist.replaceAll(sep, '/')}/**`];
      // With validation, js-debug would show the instrumented code, because it differs from the file.
      return { ...config, traceConcurrency: config.traceConcurrency || true, env, skipFiles, enableContentValidation: false };
    },
  };
  return vscode.Disposable.from(
    ...nodeDebugTypes.map((type) => vscode.debug.registerDebugConfigurationProvider(type, provider)),
    vscode.debug.registerDebugConfigurationProvider('trace-concurrency', { resolveDebugConfiguration: resolveOwnType }),
  );
}

/** js-debug starts a child session for each process and worker thread. */
export function isRecordedThread({ parentSession }: vscode.DebugSession): boolean {
  if (parentSession === undefined) return false;
  const { configuration } = parentSession;
  return Boolean(configuration.traceConcurrency) || configuration[replayKey] === true || isRecordedThread(parentSession);
}

export async function debugCurrentFile(uri: vscode.Uri | undefined): Promise<void> {
  const config = await configurationFor(uri);
  if (config !== undefined) await vscode.debug.startDebugging(vscode.workspace.getWorkspaceFolder(vscode.Uri.file(config.program)), config);
}

function shouldRecord(folder: vscode.WorkspaceFolder | undefined, config: vscode.DebugConfiguration): boolean {
  if (config.__pendingTargetId !== undefined) return false;
  // js-debug attaches to the programs of a debug terminal.
  if (config.request === 'attach') return config.type === 'node-terminal' && hasRecordedTerminal();
  return Boolean(config.traceConcurrency ?? readSettings(folder?.uri).recordDebugSessions);
}

function savesBeforeStart({ request }: vscode.DebugConfiguration): boolean {
  return request === 'launch' && vscode.workspace.getConfiguration('debug').get('saveBeforeStart') !== 'none';
}

/** Undefined if only the settings apply. Null after an error message, for which VS Code then opens launch.json. */
function optionsOf(folder: vscode.WorkspaceFolder | undefined, config: vscode.DebugConfiguration): RecordingRequest | null | undefined {
  if (typeof (config.traceConcurrency ?? true) === 'boolean') return undefined;
  try {
    const options = readLaunchOptions(config.traceConcurrency, readSettings(folder?.uri).choices, folder ? pathOf(folder.uri) : '');
    if (options.variablesIn !== undefined && config.noDebug !== true)
      void vscode.window.showInformationMessage(
        vscode.l10n.t('Variables are not recorded under a debugger. Choose Run Without Debugging.'),
      );
    return options;
  } catch (error) {
    void vscode.window.showErrorMessage(
      vscode.l10n.t('Invalid "traceConcurrency" in the launch configuration {0}: {1}', config.name, (error as Error).message),
    );
    return null;
  }
}

/** The empty variable exempts the terminal of a configuration from the setting that records all debug terminals. */
function withoutRecording(folder: vscode.WorkspaceFolder | undefined, config: vscode.DebugConfiguration): vscode.DebugConfiguration {
  const isExempt = config.type === 'node-terminal' && readSettings(folder?.uri).recordDebugSessions;
  return isExempt ? { ...config, env: { ...config.env, [autoVariable]: '' } } : config;
}

/** js-debug reports it if `envFile` can't be read. */
function configuredEnvironment({ envFile, env }: vscode.DebugConfiguration): Record<string, string | null> {
  return { ...(typeof envFile === 'string' && valueOrNull(() => parseEnv(readFileSync(envFile, 'utf8')))), ...env };
}

/** Without a launch.json, `config` has no request. */
async function resolveOwnType(_folder: unknown, config: vscode.DebugConfiguration): Promise<vscode.DebugConfiguration | undefined> {
  if (config.request !== undefined) return { ...config, type: 'node', traceConcurrency: config.traceConcurrency || true };
  const launch = appOf(vscode.window.activeTextEditor?.document.uri);
  const generated = await configurationFor(launch && vscode.Uri.file(launch.program));
  return generated && { ...config, ...generated, ...launch };
}

/** Uses the same settings as Run Current File. Shows a message and returns undefined if the file can't be run. */
async function configurationFor(uri: vscode.Uri | undefined): Promise<vscode.DebugConfiguration | undefined> {
  const file = await currentFile(uri);
  if (file === null) return undefined;
  const settings = readSettings(file);
  const node = await findNodeToRun(settings.node, dirname(pathOf(file)));
  if (node === null) return undefined;
  return {
    type: 'node',
    request: 'launch',
    name: vscode.l10n.t('{0} with Timeline', basename(pathOf(file))),
    program: pathOf(file),
    args: settings.arguments,
    env: settings.environment,
    runtimeExecutable: node.path,
    [currentFileKey]: true,
    traceConcurrency: true,
  };
}
