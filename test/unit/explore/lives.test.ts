// What a simulated child gets from its parent again after a restart.

import { expect, it, vi } from 'vitest';
import { farEnd } from '../../../src/explore/cluster/connections.ts';
import { Lives } from '../../../src/explore/cluster/lives.ts';

it('a restarted child gets its setup and the end of its channel, but no later data', () => {
  const machine = { launch: () => ({ kill: vi.fn() }), disk: {} };
  const stage = { nodes: [], machine, agenda: { at: vi.fn() }, chance: () => 0, note: vi.fn(), nowMs: 0 };
  const lives = new Lives(stage, { release: vi.fn() }, { addPipe: vi.fn(), closeAll: vi.fn() }, { beforeEnd: vi.fn(), onEnd: vi.fn() });
  lives.spawn({ id: 'main', process: {} }, { id: 'child', command: { args: ['node', 'server.js'], stdio: [{ kind: 'ipc', id: 'a' }] } });
  const [child] = stage.nodes;
  const [setup, later, end] = ['data', 'data', 'end'].map((kind) => ({ kind, id: farEnd('a') }));
  lives.noteInputs(child, [setup]);
  child.isListening = true;
  lives.noteInputs(child, [later, end]);
  for (let life = 0; life < 2; life++) {
    lives.crash(child, false);
    lives.restart(child);
    expect(child.inbox).toEqual([setup, end]);
    lives.noteInputs(child, child.inbox);
  }
});
