// `npm run vscode`: starts a VS Code with the packaged extension, prints its URL, and removes its files on Ctrl+C.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { launchBrowser } from '../support/vscode/browser.ts';
import { root } from '../support/vscode/server.ts';
import { timeoutMs, waitFor } from '../support/vscode/waitFor.ts';

vi.setConfig({ testTimeout: 4 * timeoutMs, hookTimeout: timeoutMs });

describe.runIf(process.platform !== 'win32')('npm run vscode', () => {
  let folder: string;
  let browser: BrowserContext;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());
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
    for (const modules of ['node_modules', 'tools/vscode/node_modules']) symlinkSync(join(root, modules), join(copy, modules));
    return copy;
  }

  it('opens the sample with the extension at the printed URL, and stops on Ctrl+C', async () => {
    const { NODE_OPTIONS: _, ...env } = process.env;
    const temporary = join(folder, 'tmp');
    mkdirSync(temporary);
    const child = spawn('npm', ['run', 'vscode'], {
      cwd: copyRepository(),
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
      const page = await browser.newPage();
      await page.goto(address);
      await page.locator('.explorer-folders-view .monaco-list-row', { hasText: 'crawler.ts' }).waitFor();
      await page.locator('.activitybar .action-item a[aria-label^="Trace Concurrency"]').waitFor();
    } finally {
      process.kill(-child.pid!, 'SIGINT');
    }
    await ended;
    // The server deletes its home folder with settings and extensions.
    await waitFor(() => readdirSync(temporary).every((name) => !name.startsWith('vscode-under-test-')), 'the home folder to be deleted');
    expect(output).toContain('KiB');
  });
});
