// Confirmation and workspace trust of the tools for agents. An extension host under test confirms every dialog, so VS Code is mocked.

import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { buildSync } from 'esbuild';
import { expect, it } from 'vitest';

const registered = new Map();

const vscode = {
  Disposable: { from: () => undefined },
  MarkdownString: class {
    appendCodeblock = (code: string) => code;
  },
  l10n: { t: (text: string) => text },
  lm: { registerTool: registered.set.bind(registered), registerMcpServerDefinitionProvider: registered.set.bind(registered) },
  workspace: { isTrusted: false, workspaceFolders: [{ uri: { scheme: 'file', fsPath: '/project' } }] },
};

// Vitest can't mock a module that is not installed.
const entryPoints = [join(import.meta.dirname, '../../../src/extension/agents/registerAgentTools.ts')];
const [bundle] = buildSync({ entryPoints, bundle: true, platform: 'node', external: ['vscode'], write: false }).outputFiles;
const load = compileFunction(`${bundle.text}\nreturn module.exports;`, ['module', 'require']);
load({}, (name: string) => process.getBuiltinModule(name) ?? vscode).registerAgentTools({ extensionPath: '/extension' });
const record = registered.get('traceConcurrency_record');

it('asks for confirmation with the whole command on one line', () => {
  const { message } = record.prepareInvocation({ input: { command: ['sh', '-c', 'a\n```\u202eb'] } }).confirmationMessages;
  expect(message.split('\n')[0]).toBe('command: ["sh","-c","a\\n```\ufffdb"]');
});

it('runs no tool and offers no server in an untrusted workspace', async () => {
  await expect(record.invoke({ input: {} }, { onCancellationRequested: () => undefined })).rejects.toThrow('Open a trusted folder');
  expect(registered.get('traceConcurrency.mcp').provideMcpServerDefinitions()).toEqual([]);
});
