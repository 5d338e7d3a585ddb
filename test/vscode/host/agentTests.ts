// Extension host tests of the language model tools and the MCP server, called without a model.

import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type HostTest, type HostTestContext, waitFor, withSettings } from './hostTest.ts';

const program = `require('node:fs').writeFileSync('agent-ran', '');
async function lock() { await new Promise(() => {}); }
lock();
console.log(process.env.GREETING);`;
const recordInput = { command: ['agent.cjs'], timeoutSeconds: 600 };

async function invoke({ vscode }: HostTestContext, name: string, input: object): Promise<string> {
  const { content } = await vscode.lm.invokeTool(name, { input, toolInvocationToken: undefined });
  return content.map((part) => (part instanceof vscode.LanguageModelTextPart ? part.value : '')).join('');
}

async function setChatSetting({ vscode }: HostTestContext, name: string, value: boolean): Promise<void> {
  await vscode.workspace.getConfiguration('chat').update(name, value, vscode.ConfigurationTarget.Global);
}

/** These run last, because they turn on the AI features of VS Code. */
export const agentTests: readonly HostTest[] = [
  {
    name: 'a language model tool does not run a program without confirmation',
    async run(context) {
      writeFileSync(join(context.workspace, 'agent.cjs'), program);
      // VS Code refuses to show dialogs in tests.
      await assert.rejects(invoke(context, 'traceConcurrency_record', recordInput), /dialog/i);
      assert.equal(existsSync(join(context.workspace, 'agent-ran')), false);
    },
  },
  {
    name: 'language model tools record a program with the settings, and answer questions about it',
    async run(context) {
      await context.vscode.commands.executeCommand('setContext', 'vscode.chat.tools.global.autoApprove.testMode', true);
      await setChatSetting(context, 'tools.global.autoApprove', true);
      await withSettings(context, { environment: { GREETING: 'olá' } }, async () => {
        assert.match(await invoke(context, 'traceConcurrency_record', recordInput), /`agent.cjs:2`.*olá$/s);
      });
      assert.match(await invoke(context, 'traceConcurrency_explain_wait', { target: 'lock' }), /still waiting.*`agent.cjs:2`/);
      await assert.rejects(invoke(context, 'traceConcurrency_findings', { trace: 'none.ctrace' }), /none\.ctrace/);
    },
  },
  {
    name: 'VS Code starts the MCP server in the workspace and calls its tools',
    async run(context) {
      const { vscode } = context;
      await setChatSetting(context, 'disableAIFeatures', false);
      const tool = await waitFor(async () => {
        await vscode.commands.executeCommand('workbench.mcp.startServer', '*');
        return vscode.lm.tools.find(({ name }) => /^mcp_trace.*_findings$/.test(name));
      }, 'the tools of the MCP server');
      assert.match(await invoke(context, tool.name, {}), /`agent.cjs:2`/);
    },
  },
];
