// Checks the trace of the Raft template: who is elected by whom, what is lost, and that its invariants tell right from broken.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isThorough } from '../../support/thorough.ts';
import type { EventLine } from './trace.ts';

interface State {
  readonly role: string;
  readonly term: number;
  readonly commit: number;
  readonly log: string;
}

const root = join(import.meta.dirname, '../../..');
const template = join(root, 'src/templates/raft');
const invariants = (await import(pathToFileURL(join(template, 'invariants.ts')).href)) as Record<string, (servers: object) => boolean>;

type Line =
  | (EventLine & { readonly id: string })
  | { readonly type: 'node'; readonly id: string; readonly name: string; readonly threads: readonly string[] }
  | { readonly type: 'state'; readonly node: string; readonly event: string; readonly values: State }
  | {
      readonly type: 'message';
      readonly name: string;
      readonly reason: string;
      readonly send: string | null;
      readonly receive: string | null;
      readonly to?: string;
    };

/** Takes the parsed NDJSON export of a traced `npm start`. Throws if the trace does not show what the README promises. */
export function check(lines: readonly object[]): void {
  const run = readRun(lines as readonly Line[]);
  assert.deepEqual(run.nodes.map(({ name }) => name).sort(), ['clients', 'server 1', 'server 2', 'server 3', 'server 4', 'server 5']);
  assert.deepEqual(run.marks(/^violated: /), []);
  checkInvariants(run);
  checkElections(run);
  checkPowerCut(run);
  checkLostWrite(run);
  checkNames(run);
  for (const variant of isThorough ? variants : variants.slice(0, 1)) checkVariant(variant);
}

type Run = ReturnType<typeof readRun>;

function readRun(lines: readonly Line[]) {
  const nodes = lines.filter((line) => line.type === 'node');
  const events = new Map(lines.filter((line) => line.type === 'event').map((event) => [event.id, event]));
  const nameOf = (id: string | undefined) => nodes.find((node) => node.id === id)?.name;
  const placeOf = (id: string | null) => {
    const event = events.get(id ?? '');
    return event && { node: nodes.find(({ threads }) => threads.includes(event.thread))!.name, timeNs: event.timeNs };
  };
  const marks = [...events.values()].filter(({ kind }) => kind === 'mark').map(({ id, name }) => ({ name, ...placeOf(id)! }));
  return {
    nodes,
    marks: (pattern: RegExp) => marks.filter(({ name }) => pattern.test(name)),
    states: lines.filter((line) => line.type === 'state').map(({ event, values }) => ({ ...placeOf(event)!, ...values })),
    messages: lines
      .filter((line) => line.type === 'message')
      .map(({ name, reason, send, receive, to }) => ({
        name,
        send: placeOf(send),
        receive: placeOf(receive),
        lostTo: reason === 'closed' ? nameOf(to) : undefined,
      })),
  };
}

/** No message is named after a line of the transport, and each vote says yes or no. */
function checkNames({ messages }: Run): void {
  const unclear = messages.map(({ name }) => name).filter((name) => /^peers\.ts:|^requestVoteReply$/.test(name));
  assert.deepEqual(unclear, []);
}

function checkInvariants({ states }: Run): void {
  assert.ok(
    states.some(({ commit, log }) => commit > 1 && /^\d+×\d+ \d+×\d+ \d+×\d+/.test(log)),
    'No log has entries of three terms.',
  );
  const servers: Record<string, State> = {};
  for (const state of states) {
    servers[state.node] = state;
    for (const [name, holds] of Object.entries(invariants)) assert.ok(holds(servers), `${name}: ${JSON.stringify(servers)}`);
  }
}

function checkElections({ marks, states, messages }: Run): void {
  const elections = marks(/^elected by /);
  const terms = new Set(states.filter(({ role }) => role === 'leader').map(({ term }) => term));
  assert.ok(elections.length >= 3 && elections.length === terms.size, `${elections.length} elections for ${terms.size} terms.`);
  for (const { name, node, timeNs } of elections) {
    const voters = name.match(/\d/g)!.map((id) => `server ${id}`);
    const votes = messages.filter(({ name, receive }) => name === 'voteYesReply' && receive?.node === node && receive.timeNs <= timeNs);
    const seen = voters.filter((voter) => voter === node || votes.some(({ send }) => send?.node === voter));
    assert.ok(seen.length >= 3 && seen.length === voters.length, `The votes for ${node} are not those of "${name}".`);
  }
  for (const name of ['requestPreVote', 'preVoteYesReply', 'requestVote'])
    assert.ok(
      messages.some((message) => message.name === name),
      `No message is named ${name}.`,
    );
}

function checkPowerCut({ marks, nodes, messages }: Run): void {
  const [powerCut] = marks(/^power cut at server /);
  const killed = powerCut!.name.slice('power cut at '.length);
  assert.equal(nodes.find(({ name }) => name === killed)!.threads.length, 2, 'The restarted server is another node.');
  const [next] = marks(/^elected by /).filter(({ timeNs }) => timeNs > powerCut!.timeNs);
  const [split] = marks(/ are cut off$/);
  assert.ok(next!.node !== killed && next!.timeNs < split!.timeNs, 'There is no new leader after the power cut.');
  assert.ok(
    messages.some(({ name, send, lostTo }) => name === 'requestVote' && lostTo === killed && send!.timeNs < split!.timeNs),
    'The request for the vote of the killed server is not shown as lost.',
  );
}

function checkLostWrite({ marks, messages, states }: Run): void {
  const [[write], [healed]] = [marks(/^write to the old leader$/), marks(/^the network is whole again$/)];
  assert.ok(write && healed && marks(/^the write is gone$/).length === 1, 'A scene is missing.');
  const isCutOff = ({ timeNs }: { readonly timeNs: number }) => timeNs > write.timeNs && timeNs < healed.timeNs;
  const oldLeader = messages.find(({ name, send }) => name === 'POST /v3/kv/put' && send && isCutOff(send))!.receive!.node;
  const lost = messages.filter(
    ({ name, send, lostTo }) => name === 'appendEntries' && lostTo && send?.node === oldLeader && isCutOff(send),
  );
  assert.equal(new Set(lost.map(({ lostTo }) => lostTo)).size, 3, 'The entries of the old leader are not lost for three servers.');
  assert.ok(
    marks(/^elected by /).some((election) => election.node !== oldLeader && isCutOff(election)),
    'There is no new leader after the partition.',
  );
  const [replaced] = marks(/^log replaced from entry /).filter(({ node, timeNs }) => node === oldLeader && timeNs > write.timeNs);
  assert.ok(replaced, 'The old leader has kept what it could not commit.');
  assert.ok(replaced.timeNs > healed.timeNs, 'The old leader has changed its log while it was cut off.');
  const { commit } = states.findLast(({ node, timeNs }) => node === oldLeader && timeNs < replaced.timeNs)!;
  assert.ok(commit < Number(/\d+/.exec(replaced.name)), 'A committed entry was replaced.');
}

const bothViolated = /leaderCompleteness was violated.*stateMachineSafety was violated/s;
/** The three changes of the README, and what each of them makes `run` and `check` print. */
const variants = [
  { scene: 'commit', file: 'commit', from: 'if (node.log.termAt(index) === node.currentTerm) ', to: '', shows: bothViolated },
  { scene: 'disk', file: 'replication', from: 'sendAfterWrite(node, from,', to: 'send(node, from,', shows: bothViolated },
  { scene: 'read', file: 'reads', from: 'if (round <= confirmedRound) ', to: '', shows: /x is old/ },
] as const;

function checkVariant({ scene, file, from, to, shows }: (typeof variants)[number]): void {
  const cwd = mkdtempSync(join(tmpdir(), 'raft-variant-'));
  const cli = (...args: readonly string[]) =>
    spawnSync(process.execPath, [join(root, 'dist/cli.cjs'), ...args], { cwd, encoding: 'utf8' }).stdout;
  const play = () =>
    cli('run', '--quiet', '--out', 'run.ctrace', 'example/scenes.ts', scene) + cli('check', 'run.ctrace', '--invariants', 'invariants.ts');
  try {
    cpSync(template, cwd, { recursive: true });
    if (isThorough) {
      const correct = play();
      assert.doesNotMatch(correct, shows);
      assert.equal(correct.match(/holds on all/g)?.length, 4, correct);
    }
    const path = join(cwd, `src/core/${file}.ts`);
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
    assert.match(play(), shows);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/** Stores a random number in a copy of the app, and searches it as Break… does. */
export function checkRandomState(project: string): void {
  const copy = join(project, 'random');
  cpSync(join(project, 'app'), copy, { recursive: true });
  const machine = join(copy, 'machine.ts');
  writeFileSync(machine, readFileSync(machine, 'utf8').replace('set(lock, owner)', 'set(lock, owner + Math.random())'));
  const search = ['explore', '--faults', 'all', '--runs', '4', '--invariants', 'invariants.ts', 'random/main.ts'];
  const { status, stdout } = spawnSync(process.execPath, [join(root, 'dist/cli.cjs'), ...search], { cwd: project, encoding: 'utf8' });
  rmSync(copy, { recursive: true });
  assert.match(stdout, /The states of servers . and . differ after entry 3, the command .*"acquire".*"Alice"/);
  assert.equal(status, 1);
}
