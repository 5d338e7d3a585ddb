// `npm run vscode`: starts a VS Code with the packaged extension, prints its URL, and removes its files on Ctrl+C.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { isThorough } from '../../support/thorough.ts';
import { launchBrowser } from '../../support/vscode/browser.ts';
import { packExtension } from '../../support/vscode/packedExtension.ts';
import { root } from '../../support/vscode/server.ts';
import { timeoutMs, waitFor } from '../../support/vscode/waitFor.ts';

vi.setConfig({ testTimeout: 4 * timeoutMs, hookTimeout: timeoutMs });

const homesIn = (folder: string): readonly string[] => readdirSync(folder).filter((name) => name.startsWith('vscode-under-test-'));

describe.runIf(process.platform !== 'win32')('npm run vscode', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'vscode-command-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  /** Returns a PATH without a desktop VS Code, so that the script starts code-server. */
  function pathWithoutCode(): string {
    const binFolder = join(folder, 'bin');
    mkdirSync(binFolder);
    symlinkSync(process.execPath, join(binFolder, 'node'));
    const others = (process.env.PATH ?? '').split(delimiter).filter((path) => {
      try {
        return !readdirSync(path).includes('code');
      } catch {
        return false;
      }
    });
    return [binFolder, ...others].join(delimiter);
  }

  /** Copies the repository, because the command builds `dist`, which other tests use at the same time. */
  function copyRepository(): string {
    const copy = join(folder, 'repository');
    const isSource = (name: string): boolean => !/^(node_modules|dist|build|\.git|planted.*)$/.test(name);
    cpSync(root, copy, { recursive: true, filter: (path) => path === root || isSource(basename(path)) });
    for (const modules of ['node_modules', 'test/packages/vscode/node_modules']) symlinkSync(join(root, modules), join(copy, modules));
    return copy;
  }

  /** Calls `use` with the printed URL and the home folder of the server, then presses Ctrl+C. Returns the output. */
  async function serve(
    [command, ...args]: readonly string[],
    cwd: string,
    use: (address: string, home: string) => Promise<void>,
  ): Promise<string> {
    const { NODE_OPTIONS: _, ...env } = process.env;
    const temporary = join(folder, 'tmp');
    mkdirSync(temporary);
    const child = spawn(command, args, {
      cwd,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...env, PATH: pathWithoutCode(), TMPDIR: temporary },
    });
    const ended = once(child, 'exit');
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += String(chunk)));
    try {
      const address = await waitFor(() => /Open in a browser: (\S+)/.exec(output)?.[1], 'the URL', 3 * timeoutMs).catch(
        (error: unknown) => {
          throw new Error(output, { cause: error });
        },
      );
      await use(address, join(temporary, homesIn(temporary)[0]));
    } finally {
      process.kill(-child.pid!, 'SIGINT');
    }
    await ended;
    // The server deletes its home folder with settings and extensions.
    await waitFor(() => homesIn(temporary).length === 0, 'the home folder to be deleted');
    return output;
  }

  it('serves VS Code with the extension at a URL of the sample, and stops on Ctrl+C', async () => {
    packExtension();
    await serve([process.execPath, 'scripts/vscode.mjs'], root, async (address, home) => {
      expect(new URL(address).searchParams.get('folder')).toBe(join(root, 'media/sample'));
      expect(await (await fetch(address)).text()).toContain('vscode-workbench-web-configuration');
      expect(readdirSync(join(home, 'extensions'))).toContainEqual(expect.stringContaining('.trace-concurrency-'));
    });
  });

  // It builds and packages once more, and loads a window with all built-in extensions.
  if (isThorough)
    it('builds the extension, and opens the sample with it at the printed URL', async ({ onTestFinished }) => {
      const browser = await launchBrowser();
      onTestFinished(() => browser.close());
      const output = await serve(['npm', 'run', 'vscode'], copyRepository(), async (address) => {
        const page = await browser.newPage();
        await page.goto(address);
        await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'crawler.ts' }).waitFor();
        await page.locator('.activitybar .action-item a[aria-label^="Trace Concurrency"]').waitFor();
      });
      expect(output).toContain('KiB');
    });
});
