// The scheduler produces only orders that Node.js could produce. `npm run soak -- conformance` tries thousands on all versions.

import { expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { conformancePrograms, withConformanceProgram } from '../../support/scheduledRuns.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';

/**
 * The programs of a group share a process. Others need their own, for example because further timers change the order of theirs.
 * integration/programs has manySteps.mjs.
 */
const groups = [
  ['asyncContext', 'clocks', 'dynamicImport', 'microtasks', 'threadPool'],
  ['fileCallbacks', 'filePromises', 'fileStreams', 'fileTimes'],
  ['tcpConnections', 'tcpStreams', 'tls', 'udp', 'messagePorts', 'workers'],
  ['fetch', 'http', 'http2'],
  ['childProcesses', 'unixSockets', 'signals'],
].map((group) => group.map((name) => `${name}.mjs`));
const names = [
  ...groups.map((group) => group.join(' + ')),
  ...conformancePrograms.filter((name) => ![...groups.flat(), 'manySteps.mjs'].includes(name)),
];
const cases = names.flatMap((name) => nodes.map(({ version, path }) => [name, version, path]));

it.each(cases)('%s keeps its promises on Node %s while many steps are delayed', async (name, _, path) => {
  const plan = { seed: 1, delays: {}, random: { share: 0.3, minMs: 0.1, maxMs: 100 } };
  const { ended, output, schedule } = await withConformanceProgram(name, path, (command) => command.run(plan, false));
  expect({ ended, output }).toEqual({ ended: 0, output: '' });
  expect(schedule.threads.flatMap(({ steps }) => steps)).not.toEqual([]);
});

if (isThorough)
  it('random delays add up to less than two seconds, however many operations a run has', async () => {
    const plan = { seed: 1, delays: {}, random: { share: 0.5, minMs: 1, maxMs: 100 } };
    const { schedule } = await withConformanceProgram('manySteps.mjs', process.execPath, (command) => command.run(plan, false));
    const sumMs = Object.values(schedule.threads[0].delays).reduce((sum, ms) => sum + ms, 0);
    expect([sumMs > 1000, sumMs < 2000]).toEqual([true, true]);
  });

it('delivers the end of a stream once, but follows a schedule that has it twice', async () => {
  await withConformanceProgram('parts/slowReader.mjs', process.execPath, async (command) => {
    const { schedule } = await command.run({ seed: 0, delays: {} }, false);
    const [{ steps, ...thread }] = schedule.threads;
    const socket = steps.find(({ data }) => data)!.id.split('#')[0];
    const ofSocket = steps.filter(({ id }) => id.startsWith(`${socket}#`));
    expect(ofSocket.map(({ kind, data }) => data?.[0] ?? kind)).toEqual([5, 'data', 'close']);

    const [, end, close] = ofSocket;
    const repeated = steps.flatMap((step) =>
      step === end ? [end, { ...end, id: close.id }] : [step === close ? { ...close, id: `${socket}#3` } : step],
    );
    const replayed = await command.replay({ ...schedule, threads: [{ ...thread, steps: repeated }] });
    expect(replayed.schedule.threads[0].steps.map(({ id }) => id)).toEqual(repeated.map(({ id }) => id));
  });
});

it('a replay repeats what a child process and a worker say, and when', async () => {
  await withConformanceProgram('parts/answers.mjs', process.execPath, async (command) => {
    const recorded = await command.run({ seed: 1, delays: {}, random: { share: 0.5, minMs: 0.1, maxMs: 10 } }, false);
    expect([recorded.schedule.threads.length, recorded.output.trim().split('\n').length]).toEqual([3, 15]);
    for (let count = 0; count < byEffort(1, 2); count++) expect((await command.replay(recorded.schedule)).output).toBe(recorded.output);
  });
});
