// Clusters: running one, choosing what its Messages view shows, and simulating it with faults.
// Long because all three share the helpers for windows and saved settings.

import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openCacheFolder } from '../../src/host/files/cacheFolder.ts';
import { rememberRun } from '../../src/host/traces/runHistory.ts';
import { raftClients, raftServers, raftTemplate } from '../support/simulatedRuns.ts';
import { openStored, openWindow } from '../support/standIn/openWindow.ts';
import { until } from '../support/standIn/prompts.ts';
import { root } from '../support/standIn/workspace.ts';
import { addStoredSearch, searches, storedFolder } from '../support/vscode/stored.ts';

const quiet = { openTimeline: 'never', findings: 'never' };
const saved = (w, name: string) => w.settings[w.folder][`traceConcurrency.${name}`];

describe('Run Cluster', () => {
  it('saves a cluster of npm scripts, runs it in their folder, and then lists it once', async () => {
    const w = openWindow({ settings: quiet, files: { 'pair/package.json': '{"scripts":{"a":"node peer.js 1","b":"node peer.js 2"}}' } });
    await Promise.all([w.execute('runCluster'), w.answer('Select the cluster', 'peer.js')]);
    const { args, terminal, file } = await w.nextRun();
    expect([args, terminal.creationOptions.cwd]).toEqual([['--start', 'npm run a', '--start', 'npm run b'], w.path('pair')]);
    expect([saved(w, 'clusters'), file]).toEqual([
      [{ name: 'peer.js', start: ['npm run a', 'npm run b'], cwd: 'pair' }],
      expect.stringContaining('-cluster.'),
    ]);
    const [, { items }] = await Promise.all([w.execute('runCluster'), w.answer('Select the cluster')]);
    expect(items).toMatchObject([{ label: 'peer.js', description: 'saved' }, { label: 'New Cluster…' }]);
  });

  it('offers the cluster that a project in a subfolder has saved', async () => {
    const settings = JSON.stringify({ 'traceConcurrency.clusters': [{ name: 'two', start: ['node a.js', 'node b.js'] }] });
    const w = openWindow({ settings: quiet, files: { 'raft/package.json': '{}', 'raft/.vscode/settings.json': settings } });
    await Promise.all([w.execute('runCluster'), w.answer('Select the cluster', 'two')]);
    expect((await w.nextRun()).terminal.creationOptions.cwd).toBe(w.path('raft'));
  });

  it('offers a compound of launch.json', async () => {
    const w = openWindow({ settings: quiet });
    const configurations = ['1', '2'].map((name) => ({ name, type: 'node', request: 'launch', program: 'a.js', args: [name] }));
    w.settings[w.folder] = { 'launch.configurations': configurations, 'launch.compounds': [{ name: 'both', configurations: ['1', '2'] }] };
    await Promise.all([w.execute('runCluster'), w.answer('Select the cluster', 'both')]);
    expect((await w.nextRun()).args).toEqual(['--start', 'node a.js 1', '--start', 'node a.js 2']);
  });

  it('asks for the commands of a new one', async () => {
    const w = openWindow({ settings: quiet });
    void w.execute('runCluster');
    await w.answer('Select the cluster', 'New Cluster…');
    for (const [at, line] of ['node a.js 1', ' node a.js 2 ', ''].entries()) await w.answer(`command of node ${at + 1}`, line);
    expect((await w.nextRun()).args).toEqual(['--start', 'node a.js 1', '--start', 'node a.js 2']);
  });
});

it.each([true, false])('the file of invariants judges a trace, and runs only in a trusted workspace: %s', async (isTrusted) => {
  const safety = `require('node:fs').writeFileSync(__dirname + '/ran', '');
exports.oneLeader = (nodes) => Object.values(nodes).filter(({ role }) => role === 'leader').length < 2;`;
  const w = openWindow({ files: { 'safety.cjs': safety }, settings: { invariants: 'safety.cjs' }, isTrusted });
  addStoredSearch(w.folder, 'takeover');
  await w.vscode.commands.executeCommand('vscode.open', w.uri('.trace-concurrency/takeover-failing.ctrace'));
  const source = await (await w.timeline()).read();
  await source.whenComplete();
  expect([JSON.stringify(await source.findings()).includes('oneLeader'), existsSync(w.path('ran'))]).toEqual([isTrusted, isTrusted]);
});

describe('values, states and instances', () => {
  const files = { 'peer.js': "class Peer {\n  start() {\n    this.phase = 'voting';\n  }\n}\n" };
  async function afterOwnRun(settings = {}, program = 'peer.js', trace = 'words') {
    const runId = crypto.randomUUID();
    const w = await openStored(trace, { files, settings: { ...quiet, ...settings } }, { runId, command: [program] });
    rememberRun(openCacheFolder(process.env), { runId, cwd: w.folder, command: [program] });
    return w;
  }

  it('are chosen from what the run has recorded and seen, and the program runs again with them', async () => {
    const w = await afterOwnRun({ stateFields: ['Runner.phase'] }, 'peer.js', 'instances');
    w.page.send({ kind: 'recordMore' });
    const { items } = await w.answer('Record More: peer.js', ['Runner', 'handovers']);
    expect(items.slice(5, 8).map(({ label, description, picked }) => [label, description, picked])).toEqual([
      ['Runner', 'shows each instance as a node in the Messages view', false],
      ['Runner.phase', 'state of a node', true],
      ['handovers', 'state of a node, changed in this run', false],
    ]);
    expect((await w.nextRun()).args).toEqual(['--node-state', 'handovers', '--instances', 'Runner', 'peer.js']);
  });

  it('are found by the button of an empty Messages view, which changes no setting, and the next run has what was found', async () => {
    const w = await afterOwnRun({ instances: ['OfAnotherProgram'] });
    w.page.send({ kind: 'recordMore', suggestion: 'instances' });
    const list = await w.prompt('Record More: peer.js');
    list.answer(list.items.filter(({ picked }) => picked).map(({ label }) => label));
    const run = await w.nextRun();
    expect(run.args).toEqual(['--instances', 'auto', 'peer.js']);
    await run.end('instances');
    expect((await w.startRun('peer.js')).args.slice(0, -1)).toEqual(['--instances', 'Runner']);
    expect(w.settings[w.folder]).toEqual({});
  });

  it('that are ticked in the side pane are selected in the menu, unless they are no names', async () => {
    const w = await afterOwnRun({});
    w.page.send({ kind: 'recordMore', options: '--message-fields number1 --node-state role,term,a;b' });
    const list = await w.prompt('Record More: peer.js');
    list.answer(list.items.filter(({ picked }) => picked).map(({ label }) => label));
    expect((await w.nextRun()).args.join(' ')).toMatch(/^(?=.*--message-fields number1 )(?=.*--node-state role,term )/);
  });

  it('are missing in the shown run, so Run Step by Step offers the open file before it', async () => {
    const w = openWindow({ files: { ...files, 'crawl.js': '' } });
    await (await w.startRun('crawl.js')).end('crawl');
    await until(() => w.contexts.timelineInPanel);
    await w.edit('peer.js');
    const [, { labels }] = await Promise.all([w.execute('runStepByStep'), w.answer('Select the cluster')]);
    expect(labels.slice(0, 2)).toEqual(['peer.js', 'crawl.js']);
  });

  it('of a run are those that Find a Failure searches', async () => {
    const w = await afterOwnRun({}, 'peer.js', 'instances');
    w.page.send({ kind: 'findFailure' });
    const list = await w.prompt('Invariants of peer.js');
    list.answer([...list.items.filter(({ picked }) => picked).map(({ label }) => label), 'Choose the faults…']);
    await w.answer('Faults', ['pause']);
    const search = await w.nextProcess();
    expect(search.args.join(' ').split('--faults ')[1]).toBe(
      'pause --expect same phase in the end --node-state phase --instances Runner peer.js',
    );
    search.end(undefined, 2);
    await w.prompt('explore ended with 2');
  });

  it.each([
    [['Peer.role'], 'at most one role=leader'],
    [['Peer.role', 'term'], 'at most one role=leader per term'],
  ])('%j make the invariants that fit them ready to use, also for the shown run in Find a Failure', async (stateFields, first) => {
    const w = await afterOwnRun({ stateFields });
    void w.execute('findFailure', 'cluster');
    await w.answer('Select the cluster', 'peer.js');
    const { labels } = await w.answer('Invariants of');
    expect(labels).toEqual([first, 'one role=leader in the end', 'Write another invariant…', '', 'Choose the faults…']);
  });

  it('of an invariant that is ready can be replaced by other ones', async () => {
    const w = await afterOwnRun({ stateFields: ['Peer.role'], instances: ['Peer'] });
    w.page.send({ kind: 'findFailure' });
    await w.answer('Invariants of', ['Write another invariant…']);
    await w.answer('Select an example', 'at most one role=leader');
    await w.answer('Replace the variables', 'one role=primary in the end');
    const search = await w.nextProcess();
    expect(search.args).toContain('one role=primary in the end');
    search.end(undefined, 2);
    await w.prompt('explore ended with 2');
  });

  it('of a single program give way to a saved cluster, which Find a Failure offers first, as in the template Raft', async () => {
    const settings = JSON.parse(readFileSync(join(raftTemplate, '.vscode/settings.json'), 'utf8'));
    const w = await afterOwnRun({ clusters: settings['traceConcurrency.clusters'] }, 'peer.js', 'instances');
    w.page.send({ kind: 'findFailure' });
    expect((await w.answer('Select the cluster', 'the key-value example')).labels).toEqual([
      'the key-value example',
      'peer.js',
      'New Cluster…',
    ]);
    await w.answer('Invariants of the key-value example', []);
    const search = await w.nextProcess();
    expect(search.args.join(' ').split('--faults all ')[1]).toBe([...raftServers, '--', 'node', ...raftClients].join(' '));
    search.end(undefined, 2);
    await w.prompt('explore ended with 2');
  });

  it('are added at the cursor, and taken back by Undo or by the same command', async () => {
    const w = await afterOwnRun();
    await w.edit('peer.js', 3, 11);
    await w.execute('showInMessages');
    expect(saved(w, 'stateFields')).toEqual(['Peer.phase']);
    await w.answer('State variables: Peer.phase.', 'Undo');
    await until(() => saved(w, 'stateFields') === undefined);
    for (const expected of [['Peer'], undefined]) {
      await w.execute('showInstancesAsNodes');
      expect(saved(w, 'instances')).toEqual(expected);
    }
    await w.configure('recordNames', false);
    await w.execute('showInMessages');
    await w.prompt('cannot be recorded while the setting traceConcurrency.recordNames is false.');
  });

  it.each([
    ['other.js', ['Run peer.js', 'Run Again: other.js', 'Undo']],
    ['peer.js', ['Run Again: peer.js', 'Undo']],
  ])('after a run of %s, each button names its program, and the first runs the file at hand', async (latest, titles) => {
    const w = await afterOwnRun({}, latest);
    await w.edit('peer.js', 1, 7);
    await w.execute('showInstancesAsNodes');
    expect((await w.answer('the instances of Peer', titles[0])).buttons).toEqual(titles);
    expect(basename((await w.nextRun()).args.at(-1))).toBe('peer.js');
  });
});

describe('a simulated cluster', () => {
  const cluster = { name: 'takeover', start: ['node takeover.cjs 0', 'node takeover.cjs 1'], cwd: 'takeover' };
  const files = { 'takeover/takeover.cjs': readFileSync(join(root, 'test/fixtures/takeover.cjs'), 'utf8') };
  const open = (settings = {}) => openWindow({ files, settings: { ...quiet, clusters: [cluster], 'explore.runs': 10, ...settings } });

  async function chooseCluster(w, ...faults: string[]) {
    await w.answer('Select the cluster', 'takeover');
    await w.answer('Invariants of takeover', ['Write another invariant…', ...(faults.length > 0 ? ['Choose the faults…'] : [])]);
    await w.answer('Select an example', 'at most one role=leader');
    const { value, validateInput } = await w.answer('Replace the variables', 'at most one role=leader');
    expect([value, validateInput('some leader')]).toEqual(['at most one role=leader', expect.stringContaining('Keep the form')]);
    if (faults.length > 0) await w.answer('Faults', faults);
  }

  async function afterSearch() {
    const w = open();
    const done = w.execute('findFailure', 'cluster');
    await chooseCluster(w, 'pause');
    const search = await w.nextProcess();
    const own = search.args.join(' ').replace(/ --ask| --progress| --(node|out) \S+/g, '');
    expect([search.cwd, own]).toEqual([w.path('takeover'), ['explore', '--json', ...searches.takeover.args].join(' ')]);
    search.end(addStoredSearch(w.folder, 'takeover'));
    await done;
    return { ...w, press: (label: string) => w.result().click(label) };
  }

  it('is broken by a search, whose story leads to the failure in the timeline and to its line', async () => {
    const w = await afterSearch();
    expect(w.result().text).toMatch(/Found a failure in 3 runs.*Each fault is needed.*takeover 0 pauses/s);
    expect([w.tabs().flat(), w.contexts.timelineInPanel, w.contexts['completed.break']]).toEqual([[], true, true]);
    await w.press('2.33 s');
    expect(await (await w.timeline()).last('showFault')).toMatchObject({ atNs: 2328e6, isFailure: true });
    await w.press('takeover.cjs:9');
    expect(w.cursor()).toBe('takeover.cjs:9');
    await w.press('Compare with the Passing Run');
    expect(
      w
        .comparison()
        .links.slice(0, 2)
        .map(({ label }) => label.slice(3))
        .sort(),
    ).toEqual(['takeover-failing', 'takeover-passing']);
  });

  it('is searched for the invariant that the bands of its run suggest, unless the user has chosen another', async () => {
    const w = open();
    const { failure } = addStoredSearch(w.folder, 'takeover');
    for (const ticked of ['at most one role=leader', 'one role=leader in the end']) {
      const done = w.execute('findFailure', w.uri(failure.timelines.passing));
      await w.answer('may come from another machine', 'Run');
      const { items } = await w.answer('Invariants of', ['one role=leader in the end']);
      expect(items.filter(({ picked, origin }) => picked && origin).map(({ label }) => label)).toEqual([ticked]);
      (await w.nextProcess()).end(undefined, 2);
      await Promise.all([done, w.prompt('explore ended with 2')]);
    }
  });

  it('has a verdict that says when it was found, and is hidden while the run of another project is shown', async () => {
    const w = await afterSearch();
    expect(w.result().text).toMatch(/^takeover \(\d+:\d\d/);
    mkdirSync(w.path('rpc'));
    for (const name of ['package.json', 'main.ts']) writeFileSync(w.path(`rpc/${name}`), '{}');
    await w.startRun('rpc/main.ts');
    expect(w.contexts.hasResult).toBe(false);
    await w.startRun('takeover/takeover.cjs');
    expect(w.contexts.hasResult).toBe(true);
  });

  it('is searched with the number of runs that its project in a subfolder has set', async () => {
    const own = { 'takeover/.vscode/settings.json': '{"traceConcurrency.explore.runs":7}' };
    const w = openWindow({ files: { ...files, ...own }, settings: { clusters: [cluster] } });
    void w.execute('findFailure', 'cluster');
    await chooseCluster(w);
    const search = await w.nextProcess();
    expect(search.args.join(' ')).toContain('--runs 7 ');
    search.end(undefined, 2);
    await w.prompt('explore ended with 2');
  });

  it('can be the current file, with the invariants beside it, and its search shows its progress and can be canceled', async () => {
    const w = openWindow({ files: { ...files, 'takeover/invariants.js': '' }, settings: { 'explore.runs': 10 } });
    await w.edit('takeover/takeover.cjs');
    const done = w.execute('findFailure', 'cluster');
    await w.answer('Select the cluster', 'takeover.cjs');
    await w.answer('Invariants of', ['takeover/invariants.js']);
    const [search, progress] = [await w.nextProcess(), await w.prompt('Progress: takeover.cjs')];
    expect(search.args.join(' ')).toMatch(/--faults all --invariants \S+takeover\/invariants\.js \S+takeover\.cjs$/);
    search.stderr.write('{"phase":"exploring","runs":4}\n{"phase":"shrinking","runs":9}\n');
    await expect
      .poll(() => progress.reports.slice(1))
      .toEqual([
        { message: 'tried 4 of 10 runs', increment: 40 },
        { message: 'found a failure, looking for its cause', increment: 0 },
      ]);
    progress.answer();
    search.end(undefined, 130);
    await done;
    expect([search.lifeline.destroyed, w.contexts.hasResult]).toEqual([true, undefined]);
  });

  it('is replayed from the open schedule, and a failed replay leaves no files', async () => {
    const w = open();
    addStoredSearch(w.folder, 'takeover');
    await w.edit('.trace-concurrency/takeover.schedule.json');
    void w.execute('replaySchedule');
    await w.answer('may come from another machine', 'Run');
    const replay = await w.nextProcess();
    const trace = replay.args[replay.args.indexOf('--trace') + 1];
    writeFileSync(trace, '');
    replay.end(undefined, 2);
    await w.prompt('replay ended with 2');
    expect([replay.args.includes(w.path('.trace-concurrency/takeover.schedule.json')), existsSync(trace)]).toEqual([true, false]);
  });

  it('remembers the choices of a search, and goes on with further seeds', async () => {
    const w = await afterSearch();
    void w.execute('findFailure', 'cluster');
    await w.answer('Select the cluster', 'takeover');
    const { items } = await w.answer('Invariants of takeover');
    expect(items.filter(({ picked }) => picked)).toMatchObject([{ label: 'at most one role=leader' }, { description: 'pause' }]);
    const again = w.press('Search Again');
    const { failure: _, ...report } = addStoredSearch(w.folder, 'takeover');
    (await w.nextProcess()).end({ ...report, kind: 'noFailure', unconfirmed: 0, error: null, file: null });
    await again;
    void w.press('Try 1,000 More');
    const search = await w.nextProcess();
    expect(search.args.join(' ')).toMatch(/--runs 1000 --seed 3 --faults pause /);
    search.stderr.write('trace-concurrency: see [here](command:x)\n');
    search.end(undefined, 2);
    await w.prompt('Trace Concurrency: see [here] (command:x)');
  });

  it('has a schedule that can be saved, and replayed or debugged after a confirmation', async () => {
    const w = await afterSearch();
    await Promise.all([w.press('Save Schedule As…'), w.answer(`Save: ${w.path('takeover.schedule.json')}`, w.path('kept.json'))]);
    expect(JSON.parse(readFileSync(w.path('kept.json'), 'utf8')).faults).toMatchObject([{ kind: 'pause' }]);
    for (const label of ['Replay Schedule', 'Debug This Failure'])
      await Promise.all([w.press(label), w.answer('may come from another machine', 'Run')]);
    const tail = ['--start', 'node takeover.cjs 0', '--start', 'node takeover.cjs 1'];
    expect(JSON.parse(w.vscode.window.terminals[0].creationOptions.shellArgs[1]).args.slice(-4)).toEqual(tail);
    expect(w.vscode.debug.breakpoints.map(({ location }) => location.range.start.line + 1)).toEqual([10, 9]);
  });

  it('runs again with one more fault, and recording its variables replays it instead of starting the real cluster', async () => {
    const w = await afterSearch();
    (await w.timeline()).send({ kind: 'vary', variation: { kind: 'delay', node: 'start0', nth: 2, atNs: 0, to: '' } });
    await w.answer('may come from another machine', 'Run');
    expect((await w.answer('How long is the message delayed?', '2s')).validateInput('soon')).toContain('Enter a duration');
    const varied = await w.nextProcess();
    expect(JSON.parse(varied.args[varied.args.indexOf('--with') + 1])).toEqual({
      kind: 'delay',
      when: { event: 'from start0', nth: 2 },
      ms: 2000,
    });
    varied.end({ failureKind: null, sentences: [], doubts: [] });
    await expect.poll(() => w.result().text).toMatch(/This run does not fail.*Compare with the Previous Run/s);
    void w.execute('runWithVariables', w.uri('.trace-concurrency/takeover-failing.ctrace'));
    await w.answer('may come from another machine', 'Run');
    const { args } = await w.nextProcess();
    expect([args[0], args.includes('--variables'), w.vscode.window.terminals]).toEqual(['replay', true, []]);
  });

  it('is taken step by step with the fields of the settings, until its timeline is closed', async () => {
    const w = open({ instances: ['Member'], valueFields: ['term'] });
    const done = w.execute('runStepByStep');
    await chooseCluster(w);
    const steps = await w.nextProcess();
    expect(steps.args.join(' ')).toMatch(/ --step .* --expect at most one role=leader --message-fields term --instances Member --start /);
    const trace = steps.args[steps.args.indexOf('--out') + 1].replace('.schedule.json', '.ctrace');
    cpSync(join(storedFolder, 'words.ctrace'), trace);
    steps.stdout.write('{"nowMs":239,"problem":"no such message"}\n');
    const timeline = await w.timeline(trace);
    expect((await timeline.last('steps')).state.nowMs).toBe(239);
    await w.prompt('Could not take this step: no such message.');
    for (const request of [
      { kind: 'lose', message: 3 },
      { kind: 'crash', node: 'start1' },
      { kind: 'wait', ms: 100 },
    ])
      timeline.send({ kind: 'takeStep', request });
    await w.vscode.window.tabGroups.close(w.findTab(trace));
    expect(String(steps.stdin.read(steps.stdin.readableLength))).toBe('lose 3\ncrash start1\nwait 100ms\nquit \n');
    steps.end({ file: 'saved', trace, nowMs: 339, failure: 'two leaders' });
    await done;
    expect([w.result().text, w.contexts.timelineInPanel]).toEqual([expect.stringMatching(/This run fails.*two leaders/s), true]);
  });
});
