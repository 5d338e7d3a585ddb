// Three workers with one way to keep a state, which the argument chooses. The first worker changes it, and tells the others.

import { once } from 'node:events';
import { BroadcastChannel, isMainThread, Worker, workerData } from 'node:worker_threads';
import { Stage, words } from './constants.mjs';
import { overwrite, shared } from './shared.mjs';

enum Rank {
  Low,
  High,
}

class Member {
  #rank = Rank.Low;

  become(rank: Rank) {
    this.#rank = rank;
  }

  promote() {
    this.become(Rank.High);
  }
}

class Machine {
  now = { kind: 'waiting' };

  step(next: () => { kind: string }) {
    if (this.now.kind !== 'running') this.now = next();
  }
}

const [outside, facts] = [process.env.PLANTED!, { isUp: false, count: 0 }];

/** Each creates a state, and returns what changes it. */
const ways: Record<string, () => () => void> = {
  variable() {
    let x = 'follower';
    return () => {
      x = 'candidate';
      x = process.pid > 0 ? 'leader' : x.length > 0 ? 'follower' : 'candidate';
    };
  },
  member() {
    const member = new Member();
    return () => member.promote();
  },
  frozen() {
    const me = { stage: Stage.Idle };
    return () => {
      me.stage = Stage.Done;
    };
  },
  imported: () => () => {
    shared.mood = words.angry;
  },
  replaced() {
    const machine = new Machine();
    return () => machine.step(() => ({ kind: 'running' }));
  },
  assigned() {
    const me = { turn: 'mine' };
    return () => {
      me.turn = 'yours';
      Object.assign(me, { turn: 'nobody' });
    };
  },
  assignedFromOutside() {
    const me = { source: 'own' };
    return () => {
      me.source = 'other';
      Object.assign(me, { source: `${outside}A` });
    };
  },
  overwrittenByOtherFile() {
    const me = { origin: 'own' };
    return () => {
      me.origin = 'other';
      overwrite(me, `${outside}B`);
    };
  },
  passedFromOutside() {
    let user = 'nobody';
    const logIn = (name: string) => {
      user = name;
      return user;
    };
    return () => logIn(`${outside}C`);
  },
  data: () => () => {
    facts.isUp = true;
    facts.count++;
  },
};

if (isMainThread) {
  const channel = new BroadcastChannel('ready');
  const workers = [0, 1, 2].map((id) => new Worker(import.meta.filename, { workerData: { id, chosen: process.argv.slice(2) } }));
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  channel.postMessage({ type: 'go' });
  channel.close();
} else {
  const changes = workerData.chosen.map((way: string) => ways[way]());
  const [start, peers] = [new BroadcastChannel('ready'), new BroadcastChannel('peers')];
  (await import('node:worker_threads')).parentPort!.postMessage({ type: 'ready' });
  if (workerData.id === 0) {
    await once(start, 'message');
    for (const change of changes) change();
    await new Promise((done) => setImmediate(done));
    peers.postMessage({ type: 'changed', count: 1, isSure: true, stamp: Date.now() });
  } else await once(peers, 'message');
  for (const channel of [start, peers]) channel.close();
}
