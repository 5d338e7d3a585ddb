// Registers the tools for coding agents as language model tools and as an MCP server.

import { join, resolve } from 'node:path';
import * as vscode from 'vscode';
import type { ToolLaunch } from '../../host/callTool.ts';
import { callTool } from '../../host/callTool.ts';
import { agentTools, type ToolInputs, type ToolName, toolNames } from '../../protocol/agentTools.ts';
import { signalOf } from '../cancelableProgress.ts';
import { recordingOf } from '../choices.ts';
import { allowOptions } from '../explore/confirmActions.ts';
import { pathOf } from '../pathOf.ts';
import { findNode } from '../programs/findNode.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';
import { readSettings, tracesFolderOf } from '../settings.ts';

type Input = Partial<ToolInputs['record'] & ToolInputs['explore']>;

/** Editors that are derived from VS Code may lack either API. */
export function registerAgentTools(context: vscode.ExtensionContext): vscode.Disposable {
  const api: Partial<typeof vscode.lm> = vscode.lm ?? {};
  const registrations = [
    ...toolNames.map((name) => api.registerTool?.(`traceConcurrency_${name}`, createTool(name, context))),
    api.registerMcpServerDefinitionProvider?.('traceConcurrency.mcp', createServerProvider(context)),
  ];
  return vscode.Disposable.from(...registrations.filter((each) => each !== undefined));
}

function createTool(name: ToolName, context: vscode.ExtensionContext): vscode.LanguageModelTool<Input> {
  return {
    prepareInvocation: ({ input }) => (agentTools[name].isReadOnly ? {} : { confirmationMessages: confirmationOf(name, input) }),
    async invoke({ input }, token) {
      const runsCode = !agentTools[name].isReadOnly;
      if (runsCode && !(await saveBeforeRun())) throw new Error(vscode.l10n.t('Nothing was run, because a file could not be saved.'));
      const { text, isError } = await callTool(await toolLaunch(context), name, input, signalOf(token));
      if (token.isCancellationRequested) throw new vscode.CancellationError();
      if (isError) throw new Error(text);
      return new vscode.LanguageModelToolResult([new vscode.LanguageModelTextPart(text)]);
    },
  };
}

/** Shows the input as JSON, in which an argument can't end the code block or hide a part of the command. */
function confirmationOf(
  name: ToolName,
  { command, cwd = '.', variables, variablesIn, deep, reset }: Input,
): vscode.LanguageModelToolConfirmationMessages {
  const root = toolFolder();
  const folder = resolve(root === undefined ? '' : pathOf(root.uri), cwd);
  const values = variables || variablesIn || deep ? '\nvariables: true' : '';
  const resetLine = reset === undefined ? '' : `\nreset: ${JSON.stringify(reset)}`;
  const code = `command: ${JSON.stringify(command)}\ncwd: ${JSON.stringify(folder)}${resetLine}${values}`.replaceAll(
    /[\p{Cf}\p{Zl}\p{Zp}]/gu,
    '\ufffd',
  );
  const title = name === 'explore' ? vscode.l10n.t('Run this command many times?') : vscode.l10n.t('Run and record this command?');
  return { title, message: new vscode.MarkdownString().appendCodeblock(code, 'yaml') };
}

/** Node.js is searched only when the server starts. */
function createServerProvider(context: vscode.ExtensionContext): vscode.McpServerDefinitionProvider {
  const { extension, extensionPath } = context;
  const define = (node: string, args: string[], environment: Record<string, string>): vscode.McpStdioServerDefinition =>
    // The editor starts the server with the variables of its extensions, except for those that are null here.
    new vscode.McpStdioServerDefinition(
      'Trace Concurrency',
      node,
      args,
      { ELECTRON_RUN_AS_NODE: null, ...environment },
      extension.packageJSON.version,
    );
  return {
    onDidChangeMcpServerDefinitions: vscode.workspace.onDidGrantWorkspaceTrust,
    provideMcpServerDefinitions: () =>
      toolFolder() === undefined ? [] : [define('node', [resolve(extensionPath, 'dist/cli.cjs'), 'mcp'], {})],
    async resolveMcpServerDefinition() {
      const { node, commandLine, options, cwd, environment } = await toolLaunch(context);
      return Object.assign(define(node, [commandLine, 'mcp', ...options], environment), { cwd: vscode.Uri.file(cwd) });
    },
  };
}

/** The folder in which the tools run; undefined if they must not run. */
function toolFolder(): vscode.WorkspaceFolder | undefined {
  return vscode.workspace.isTrusted ? vscode.workspace.workspaceFolders?.find(({ uri }) => uri.scheme === 'file') : undefined;
}

/** How the tools start the command line, from the settings. @throws Error without a trusted folder or a supported Node.js */
async function toolLaunch({ extensionPath, workspaceState }: vscode.ExtensionContext): Promise<ToolLaunch> {
  const folder = toolFolder();
  if (folder === undefined) throw new Error(vscode.l10n.t('Open a trusted folder to use this tool.'));
  const settings = readSettings(folder.uri);
  const { node: configured, environment, ignoredRules, exploreReset } = settings;
  const node = await findNode(configured, pathOf(folder.uri));
  if ('tried' in node)
    throw new Error(vscode.l10n.t('No supported Node.js was found. Expected {0}; found {1}.', node.wanted, node.tried.join(', ')));
  return {
    node: node.path,
    commandLine: join(extensionPath, 'dist', 'cli.cjs'),
    options: [
      '--traces',
      tracesFolderOf(folder),
      ...allowOptions(workspaceState),
      ...(exploreReset === '' ? [] : [`--allow=${exploreReset}`]),
      // An agent can't resume a recording.
      ...recordingOf(settings.choices.filter(({ option }) => option !== 'paused')).args,
      ...(ignoredRules.length === 0 ? [] : ['--ignore', ignoredRules.join(',')]),
    ],
    cwd: pathOf(folder.uri),
    environment,
  };
}
