// Node.js processes that the launcher sees, but that write no records.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isEarlier, UntracedNodes } from '../../../src/host/launch/untracedNodes.ts';

describe.runIf(process.platform === 'linux')('UntracedNodes', () => {
  it('finds a process that a shell has started, unless it has records', async () => {
    const script = `"${process.execPath}" -e 'console.log(process.pid); setInterval(() => {}, 1000)' & wait`;
    const shell = spawn('sh', ['-c', script], { stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void shell.kill('SIGKILL'));
    const nodes = new UntracedNodes(process.pid, shell.pid!, 'a run');
    const pid = Number((await once(shell.stdout, 'data'))[0]);
    onTestFinished(() => void process.kill(pid, 'SIGKILL'));
    nodes.look(new Set());
    expect(nodes.list(new Set())).toEqual([]);
    nodes.look(new Set());
    const found = nodes.list(new Set()).filter(({ parentPid }) => parentPid === shell.pid);
    expect(found).toEqual([{ pid, parentPid: shell.pid, name: expect.stringContaining(process.execPath) }]);
    expect(nodes.list(new Set([pid])).some((node) => node.pid === pid)).toBe(false);
  });
});

describe('isEarlier', () => {
  it('orders processes by their start, also after the pids have wrapped around', () => {
    expect(isEarlier({ pid: 32767, tick: 10 }, { pid: 300, tick: 11 })).toBe(true);
    expect(isEarlier({ pid: 300, tick: 11 }, { pid: 32767, tick: 10 })).toBe(false);
  });

  it('orders the processes of one clock tick by their pids', () => {
    expect(isEarlier({ pid: 300, tick: 10 }, { pid: 301, tick: 10 })).toBe(true);
    expect(isEarlier({ pid: 301, tick: 10 }, { pid: 300, tick: 10 })).toBe(false);
  });
});
