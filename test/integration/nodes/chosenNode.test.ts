// The editor chooses among several installed versions of Node.js.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { findNode } from '../../../src/extension/programs/findNode.ts';
import { nodeFileName } from '../../../src/host/system/commands.ts';
import { makeFolder } from '../../e2e/support/runs.ts';
import { copyNode, nodes } from '../../support/nodes.ts';

it("the editor prefers the Node.js of a project's .nvmrc to that of its PATH", async () => {
  const [project, manager] = [makeFolder(), makeFolder()];
  writeFileSync(join(project, '.nvmrc'), '22\r\n');
  copyNode(nodes[0].path, join(manager, 'node-versions/v22.18.0/installation', nodeFileName));
  vi.stubEnv('FNM_DIR', manager);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(manager, { recursive: true });
  });
  expect(await findNode('', project)).toMatchObject({ version: expect.stringMatching(/^22/) });
  expect(await findNode(process.execPath, project)).toMatchObject({ path: process.execPath });
});
