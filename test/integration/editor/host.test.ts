// The tests of test/support/hostTests in the real editor. `npm test` runs them in the stand-in, so both must behave alike.

import { expect, it } from 'vitest';
import { bundleHostTests, settingsOfHost } from '../../support/hostTests/bundleHostTests.ts';
import { hostTests } from '../../support/hostTests/hostTests.ts';
import { configure, useSharedWorkbench } from '../../support/vscode/sharedWorkbench.ts';
import { waitFor } from '../../support/vscode/waitFor.ts';
import type { Workbench } from '../../support/vscode/workbench.ts';

let workbench: Workbench;

let bundle: string;

useSharedWorkbench(async (shared) => {
  workbench = shared;
  bundle = bundleHostTests(workbench.server.home);
  await configure(workbench, settingsOfHost);
});

/** Outside of a chat, VS Code asks in a dialog before it calls a tool. */
async function confirmingTools<Result>(work: Promise<Result>): Promise<Result> {
  const confirm = workbench.page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Yes' });
  let isDone = false;
  const clicks = waitFor(async () => isDone || ((await confirm.isVisible()) && void (await confirm.click())), 'the tools');
  return (await Promise.all([work.finally(() => (isDone = true)), clicks]))[0];
}

it.each(Object.keys(hostTests))('%s', async (name) => {
  const done = workbench.evaluate(
    (vscode, path, test) => process.getBuiltinModule('node:module').createRequire(path)(path).runTest(vscode, test),
    bundle,
    name,
  );
  await (name.includes('tools') ? confirmingTools(done) : done);
});

it('VS Code starts the MCP server in the workspace and calls its tools', async () => {
  await configure(workbench, { ...settingsOfHost, 'chat.disableAIFeatures': false });
  const findTool = () =>
    workbench.evaluate(async ({ commands, lm }) => {
      await commands.executeCommand('workbench.mcp.startServer', '*');
      return lm.tools.find(({ name }) => /^mcp_trace.*_findings$/.test(name))?.name;
    });
  const tool = await waitFor(findTool, 'the tools of the MCP server');
  const answer = workbench.evaluate(async ({ lm }, name) => (await lm.invokeTool(name, { input: {} })).content[0].value, tool);
  expect(await confirmingTools(answer)).toContain('`agent.cjs:2`');
});
