// Extension host tests of the language model tools and the MCP server, called without a model.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type HostTest, type HostTestContext, waitFor, withSettings } from './hostTest.ts';

const program = `
async function lock() { await new Promise(() => {}); }
lock();
console.log(process.env.GREETING);`;
const recordInput = { command: ['agent.cjs'], timeoutSeconds: 600 };

async function invoke({ vscode }: HostTestContext, name: string, input: object): Promise<string> {
  const { content } = await vscode.lm.invokeTool(name, { input, toolInvocationToken: undefined });
  return content.map((part) => (part instanceof vscode.LanguageModelTextPart ? part.value : '')).join('');
}

/** These run last, because they turn on the AI features of VS Code. */
export const agentTests: readonly HostTest[] = [
  {
    name: 'language model tools record a program with the settings, and answer questions about it',
    async run(context) {
      writeFileSync(join(context.workspace, 'agent.cjs'), program);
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
      await vscode.workspace.getConfiguration('chat').update('disableAIFeatures', false, vscode.ConfigurationTarget.Workspace);
      const tool = await waitFor(async () => {
        await vscode.commands.executeCommand('workbench.mcp.startServer', '*');
        return vscode.lm.tools.find(({ name }) => /^mcp_trace.*_findings$/.test(name));
      }, 'the tools of the MCP server');
      assert.match(await invoke(context, tool.name, {}), /`agent.cjs:2`/);
    },
  },
];
