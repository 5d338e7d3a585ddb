// `--instances auto`, and the names that nodes and messages get from what differs between them.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { checkInvariants } from '../../../src/analysis/nodes/checkInvariants.ts';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { maxVisits } from '../../../src/model/trace/survey.ts';
import { recordSource } from '../support/instanceArrows.ts';
import { longDeadlines, rareLooks } from '../support/longLimits.ts';
import { commandLine, makeFolder, run } from '../support/runs.ts';

/** The first run takes place in a copy, so both share another folder. */
const countsRuns = `const shared = process.argv[2] + '/'; require('node:fs').appendFileSync(shared + 'runs', '.'); console.log('printed');\n`;

async function runAuto(files: Readonly<Record<string, string>>, limits = [longDeadlines, rareLooks]) {
  const cwd = makeFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), name === 'main.cjs' ? countsRuns + text : text);
  }
  const shared = makeFolder();
  const args = ['run', '--instances', 'auto', '--json', '--out', 'run.ctrace', 'main.cjs', shared];
  const { stdout, stderr } = await run(process.execPath, [...limits, commandLine, ...args], { cwd });
  const notices = stderr.trim().split('\n');
  const [report, runs] = [JSON.parse(notices.pop()!), readFileSync(join(shared, 'runs'), 'utf8').length];
  return { stdout, notices, report, runs, arrows: arrowsOf(graphOf(loadTrace(join(cwd, 'run.ctrace')).trace)) };
}

function arrowsOf({ messages, nodes, names }): readonly string[] {
  const all = Array.from({ length: messages.count }, (_, at) => [messages.from[at], messages.to[at], names[messages.name[at]]]);
  return all.flatMap(([from, to, { text, aside }]) => (aside ? [] : `${nodes[from]?.name} -> ${nodes[to]?.name}: ${text}`));
}

it('chooses the classes at both ends of a queue of copies, but not the queue, a logger or a part, and shows the output once', async () => {
  const { stdout, notices, report, runs, arrows } = await runAuto({
    'main.cjs': `
      class Diary { write(line) { this.last = line; } }
      class Counter { add() { this.count = (this.count ?? 0) + 1; } }
      class Tube {
        waiting = [];
        post(to, letter) { this.waiting.push({ to, letter }); }
        empty() { while (this.waiting.length > 0) { const { to, letter } = this.waiting.shift(); to.take(structuredClone(letter)); } }
      }
      class Chair {
        constructor(name) { this.name = name; this.phase = 'asking'; }
        open() { for (const to of members) tube.post(to, { type: 'motion' }); }
        take(letter) { diary.write(letter.type); this.phase = 'done'; this._isHeard = true; this.next = members[0]; }
      }
      class Member {
        constructor(id) { this.id = id; this.heard = new Counter(); }
        take(letter) { diary.write(letter.type); this.heard.add(); tube.post(chair, { type: 'aye', id: this.id }); }
      }
      const [diary, tube, chair, members] = [new Diary(), new Tube(), new Chair('chair'), [1, 2].map((id) => new Member(id))];
      chair.open();
      tube.empty();`,
  });
  expect([stdout, runs]).toEqual(['printed\n', 2]);
  expect(notices).toEqual([expect.stringContaining('runs the program twice'), expect.stringContaining('chose Chair and Member.')]);
  expect(report.suggestedNodes).toMatchObject({ instances: ['Chair', 'Member'], state: ['phase'], include: [] });
  expect(report.suggestedNodes.command).toContain('--node-state phase --json --out run.ctrace main.cjs');
  expect(arrows.slice(0, 2)).toEqual(['chair -> Member 1: motion', 'chair -> Member 2: motion']);
});

it('finds the actors of a package whose class has no name, and says that it includes the package', async () => {
  const { notices, report, arrows } = await runAuto({
    'node_modules/troupe/index.js': `const Player = (module.exports = function (name, act) { this.name = name; this.act = act; });
      Player.prototype.cue = function (line) { setImmediate(() => this.act(line)); };`,
    'main.cjs': `const Performer = require('troupe');
      const left = new Performer('left', ({ type }) => { if (type === 'begin') right.cue({ type: 'call' }); });
      const right = new Performer('right', () => { left.cue({ type: 'answer' }); });
      left.cue({ type: 'begin' });`,
  });
  expect(notices[1]).toContain(`chose Performer. To see these nodes, ${join('node_modules', 'troupe')}`);
  expect([report.gaps, arrows]).toEqual([[], ['left -> right: call', 'right -> left: answer']]);
});

it('chooses the nodes within a simulator, although that has more code', async () => {
  const { report } = await runAuto({
    'main.cjs': `class Player { constructor() { this.other = null; } hit(left) { if (left > 0) setImmediate(() => { this.other.hit(left - 1); }); else this.onEnd(); } }
      class Umpire { call(court) { court.start(); } note() { this.isOver = true; } }
      class Court {
        constructor() { this.players = [new Player(), new Player()]; }
        start() { for (const at of [0, 1]) Object.assign(this.players[at], { other: this.players[1 - at], onEnd: () => { for (const each of umpires) each.note(); } }); this.players[0].hit(6); }
      }
      const umpires = [new Umpire(), new Umpire()];
      umpires[0].call(new Court());`,
  });
  expect(report.suggestedNodes.instances).toEqual(['Player']);
});

it('chooses a coordinator with the participants that it asks and then tells, although the driver has written the content', async () => {
  const { arrows } = await runAuto({
    'main.cjs': `class Diary { write(line) { this.last = line; } }
      class Guest { diary = new Diary(); async ask(plan) { this.diary.write('asked'); return true; } tell(plan) { this.plan = plan; } }
      class Host {
        constructor(name) { this.diary = new Diary(); }
        async invite(guests, plan) { this.diary.write('inviting'); await Promise.all(guests.map((each) => each.ask(plan))); for (const each of guests) each.tell(plan); }
      }
      async function main() { await new Host('host').invite([1, 2].map((id) => Object.assign(new Guest(), { id })), { place: 'garden' }); }
      main();`,
  });
  expect(arrows).toEqual(expect.arrayContaining(['host -> Guest 1: ask', 'host -> Guest 2: tell']));
});

it('finds the nodes behind the arithmetic of a package, and says that a choice from one direction is presumed', async () => {
  const { notices } = await runAuto({
    'node_modules/digits/index.js': 'module.exports = class Digits { add() { this.sum = 1; } };',
    'main.cjs': `const Digits = require('digits');
      for (let at = 0; at < ${maxVisits}; at++) new Digits().add();
      class Peer { greet(other) { other.hear(); } hear() { this.heard = true; } }
      new Peer().greet(new Peer());`,
  });
  expect(notices[1]).toContain('chose Peer. This is a guess');
});

it('finds the nodes that talk through sockets', async () => {
  const { report } = await runAuto({
    'main.cjs': `const all = [];
      class Peer {
        constructor(id) {
          this.socket = require('node:dgram').createSocket('udp4', () => { if (id === 0) process.exit(); else this.send(0); });
          this.socket.bind(0, '127.0.0.1', () => id === 1 && all[0].send(1));
        }
        send(to) { this.socket.send('GO', all[to].socket.address().port, '127.0.0.1'); }
      }
      for (const id of [0, 1]) all.push(new Peer(id));`,
  });
  expect(report.suggestedNodes.instances).toEqual(['Peer']);
});

it('tells a program with a tree, a pipeline and callbacks that it has no cluster', async () => {
  const { notices, report } = await runAuto({
    'main.cjs': `const { Readable, Transform } = require('node:stream');
      class Twig { grow() { if (this.next) this.next.grow(); else this.next = new Twig(); } }
      class Stage extends Transform { _transform(chunk, _, done) { done(null, chunk); } }
      function retry(left, done) { setImmediate(() => { if (left > 0) retry(left - 1, (error) => { done(error); }); else done(null); }); }
      const root = new Twig();
      for (let year = 0; year < 4; year++) root.grow();
      Readable.from(['a', 'b']).pipe(new Stage()).pipe(new Stage()).resume();
      retry(3, () => {});`,
  });
  expect(notices[1]).toMatch(/run found no objects that exchange messages .* object literals, .* use --instances NAME$/);
  expect([report.suggestedNodes, report.gaps]).toEqual([undefined, [expect.stringContaining('use --instances NAME')]]);
});

it('a plain run with several peers in one thread suggests auto', async () => {
  const cwd = makeFolder();
  writeFileSync(
    join(cwd, 'main.cjs'),
    `const net = require('node:net');
    const call = (at) => net.connect(servers[at % 3].address().port, '127.0.0.1').end('GO');
    let [listening, calls] = [0, 0];
    const servers = [0, 1, 2].map((at) => net.createServer((socket) => socket.on('data', () => (++calls > 3 ? process.exit() : call(at + 1)))));
    for (const server of servers) server.listen(0, '127.0.0.1', () => ++listening === 3 && call(0));`,
  );
  const { stderr } = await run(process.execPath, [commandLine, 'run', '--json', 'main.cjs'], { cwd });
  const command = 'trace-concurrency run --instances auto --json main.cjs';
  expect(JSON.parse(stderr).suggestedNodes).toMatchObject({ instances: ['auto'], state: [], include: [], command });
});

it('says that a first run without nodes has failed', async () => {
  expect((await runAuto({ 'main.cjs': 'process.exitCode = 3;' })).notices[1]).toContain('The first run failed, and');
});

it.skipIf(process.platform === 'win32')(
  'interrupts the first run as Ctrl+C does, and suggests no class that the second lacks',
  async () => {
    const files = {
      'main.cjs': `const fs = require('node:fs');
      class Peer { constructor() { this.heard = false; } greet(other) { other.hear(); } hear() { this.heard = true; } }
      if (fs.readFileSync(shared + 'runs', 'utf8') === '.') {
        process.on('SIGINT', () => { fs.writeFileSync(shared + 'cleaned', ''); process.exit(); });
        new Peer().greet(new Peer());
        setInterval(() => {}, 1000);
      } else console.log(fs.existsSync(shared + 'cleaned'));`,
    };
    const { stdout, report } = await runAuto(files, [longDeadlines]);
    expect(stdout).toBe('printed\ntrue\n');
    expect([report.suggestedNodes, report.gaps]).toEqual([undefined, [expect.stringContaining('Peer matched nothing')]]);
  },
);

it('a class that is named auto keeps its meaning, and its program runs once', async () => {
  const { notices, runs, arrows } = await runAuto({
    'main.cjs': `class auto { honk(other) { other.hear(); } hear() { this.heard = true; } }\nnew auto().honk(new auto());`,
  });
  expect([notices, runs, arrows]).toEqual([[], 1, ['auto (1st) -> auto (2nd): hear']]);
});

it('a node is named by the argument that differs, and a message by the field on which its receiver branches, but neither by data', async () => {
  const source = `class Seat {
      constructor(size, pin, row) { this.asked = 0; }
      ask(peer, step) { peer.take({ type: 'request', step }); }
      take(letter) { switch (letter.step) { case 'hold': this.asked++; break; case 'free': this.asked--; } }
    }
    const [a, b] = [0, 1].map((row) => new Seat(2, 4711 + row, row));
    for (const step of ['hold', 'free', 'hun'.concat('ter')]) a.ask(b, step);`;
  const { graph, trace } = await recordSource(source, ['--instances', 'Seat', '--node-state', 'asked']);
  expect(arrowsOf(graph)).toEqual(['hold', 'free', 'request'].map((name) => `Seat 0 -> Seat 1: ${name}`));
  const invariant = { name: 'byName', holds: (nodes) => nodes['Seat 1']?.asked !== 1 };
  expect(checkInvariants({ ...loadTrace(trace).trace, invariants: [invariant] })).toMatchObject([{ result: 'violated' }]);
});

it('a node is named by the id of an object that it gets', async () => {
  const source = `class Desk { constructor(id) { this.id = id; } }
    function staff(desk) { return { ask(peer) { peer.take(); }, take() { desk.isBusy = true; } }; }
    const [a, b] = [0, 1].map((id) => staff(new Desk(id)));
    a.ask(b);`;
  const { graph } = await recordSource(source, ['--instances', 'staff']);
  expect(arrowsOf(graph)).toEqual(['staff 0 -> staff 1: take']);
});

it('a state that is an object in one instance is not called unknown in all', async () => {
  const source = `class Lamp { constructor(id, mode) { this.id = id; this.set(mode); } set(mode) { this.mode = mode; } }
    new Lamp(1, 'on'); new Lamp(2, { blinking: true });`;
  const { trace } = await recordSource(source, ['--instances', 'Lamp', '--node-state', 'mode']);
  expect(loadTrace(trace).trace.header.gaps).toContainEqual(
    expect.stringContaining('The state mode is unknown in some instances, because'),
  );
});
