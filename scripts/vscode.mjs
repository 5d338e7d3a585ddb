// `npm run vscode`: starts an isolated VS Code with the packaged extension, or code-server if `code` is not on the PATH.

import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { startServer } from '../test/support/vscode/server.ts';
import { ensureVscode } from './installing/ensureVscode.mjs';

const packed = resolve('build/trace-concurrency.vsix');
const folder = resolve(process.argv[2] ?? 'media/sample');
const shell = process.platform === 'win32';

function openDesktop() {
  const instanceFolder = resolve('build/vscode');
  mkdirSync(instanceFolder, { recursive: true });
  const instanceOptions = ['--user-data-dir', `${instanceFolder}/data`, '--extensions-dir', `${instanceFolder}/extensions`];
  spawnSync('code', [...instanceOptions, '--install-extension', packed, '--force'], { stdio: 'inherit', shell });
  return spawnSync('code', [...instanceOptions, '--wait', '--new-window', folder], { stdio: 'inherit', shell }).status ?? 1;
}

async function openServer() {
  ensureVscode();
  const server = await startServer({ extension: packed });
  console.log(`\nOpen in a browser: ${server.url}/?folder=${encodeURIComponent(folder)}\nPress Ctrl+C to stop it.`);
  await new Promise((done) => {
    process.once('SIGINT', done);
    process.once('SIGTERM', done);
  });
  await server.stop();
  return 0;
}

const hasDesktop = spawnSync('code', ['--version'], { stdio: 'ignore', shell }).status === 0;
process.exitCode = hasDesktop ? openDesktop() : await openServer();
