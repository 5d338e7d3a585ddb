// Another actor library for Node.js, nact. It is installed into a temporary folder, because only this benchmark needs it.

import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

interface Nact {
  start(): unknown;
  spawn(parent: unknown, receive: (state: number | undefined, message: NactMessage) => number, name: string): unknown;
  dispatch(actor: unknown, message: NactMessage): void;
}

type NactMessage = { readonly kind: 'add'; readonly by: number } | { readonly kind: 'total'; readonly reply: (total: number) => void };

export function startNact(): (messages: number) => Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'nact-'));
  process.once('exit', () => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'package.json'), '{}');
  // On Windows, only a shell can start npm.
  execSync('npm install --no-audit --no-fund --silent nact@7.6.2', { cwd: folder });
  const { start, spawn, dispatch }: Nact = createRequire(join(folder, 'package.json'))('nact');
  const receive = (count = 0, message: NactMessage) => {
    if (message.kind === 'add') return count + message.by;
    message.reply(count);
    return 0;
  };
  const counter = spawn(start(), receive, 'counter');
  return async (messages) => {
    for (let sent = 0; sent < messages; sent++) dispatch(counter, { kind: 'add', by: 1 });
    const total = await new Promise<number>((reply) => dispatch(counter, { kind: 'total', reply }));
    if (total !== messages) throw new Error(`${total} instead of ${messages}`);
  };
}
