// A hang is explained while it lasts, and a program that is idle or making progress is not accused.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import type { Finding } from '../../../src/analysis/findings/finding.ts';
import { followTrace } from '../../../src/extension/editor/followTrace.ts';
import { readRunUntilNow } from '../../../src/host/runFolder/present.ts';
import { replayRun } from '../../../src/host/traces/loadTrace.ts';
import { textsOfWait } from '../../../src/layout/calls/labelWaits.ts';
import type { LiveSource } from '../../../src/protocol/liveSource.ts';
import { causesOf } from '../../../src/viewmodel/causes/causesOf.ts';
import { OpenTrace } from '../../../src/viewmodel/openTrace.ts';
import { corpus, corpusFolder } from '../../support/ruleCorpus.ts';
import { byEffort } from '../../support/thorough.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { patiently, start, startRunning, waits, withoutTimes } from '../support/runningProgram.ts';
import { programs, root } from '../support/runs.ts';

it('check PID reports a deadlock and who waits, and the program continues', async () => {
  const { child, cwd, report } = start(join(programs, 'running/transfers.mjs'));
  await vi.waitFor(() => expect(report().waiting).toHaveLength(1), patiently);
  const { stdout, code } = await runCliHere(cwd, 'check', String(child.pid));
  const text = withoutTimes(stdout).replaceAll(/\s+/g, ' ');
  expect([code, child.exitCode]).toEqual([1, null]);
  expect(text).toMatch(/^error: Deadlock: 2 calls of transfer .* at \S*transfers.mjs:20 \(deadlock\).* Still running after …/);
  expect(text).toContain('Waiting now 2 calls of transfer have waited … at transfers.mjs:20 for mutexes[to].acquire(), which transfer');
});

it('a forgotten response is listed, and consumers and long polls are not accused', async () => {
  const { report, stop } = startRunning('server.mjs');
  await vi.waitFor(() => expect(waits(report(), false)).not.toEqual([]), patiently);
  const last = report();
  expect(waits(last, false)).toEqual(['GET /forgotten has had no response for …. The last handler was at server.mjs:12.']);
  expect(
    waits(last, true)
      .map((text) => /^GET \S+|server.mjs:\d+/.exec(text)![0])
      .sort(),
  ).toEqual(expect.arrayContaining(['GET /kept', 'server.mjs:14', 'server.mjs:15', 'server.mjs:7']));
  expect([last.findings.filter(({ rule }) => rule !== 'event-loop-blocked'), last.criticalPath]).toEqual([[], []]);

  const stopped = await stop();
  const { spans, strings } = stopped.index.trace;
  const explain = (route: string): unknown => {
    const { own } = causesOf(stopped, { kind: 'span', index: [...spans.name].findIndex((name) => strings[name] === route) })!;
    return [own.text, own.source?.line];
  };
  expect(explain('GET /forgotten')).toEqual(['The last handler of GET /forgotten sent no response', 12]);
  expect(explain('GET /event')).toEqual(['route did not get past this wait', 14]);
  expect(stopped.analysis.findings.list().map(({ rule }) => rule)).not.toContain('keeps-process-open');
});

it('a wait whose reason is known is listed with it', async () => {
  const { report } = startRunning('reasons.mjs');
  const expected = [
    /^copy has waited .* transform took a path here that does not call done/,
    /^listen has waited .* emitted before the listener was added/,
  ];
  await vi.waitFor(() => expect(waits(report(), false)).toEqual(expected.map((text) => expect.stringMatching(text))), patiently);
});

it('the timeline of a hang names the longest wait instead of an all-clear, and a lane names its event', async () => {
  const { report, folder } = startRunning('reasons.mjs');
  await vi.waitFor(() => expect(waits(report(), false)).toHaveLength(2), patiently);
  const trace = replayRun(folder, readRunUntilNow(folder));
  const { story } = new OpenTrace(trace, { numbering: '', isPartial: false, damage: null }).analysis;
  expect(story.ofRun.noFindings).toMatch(/^(?:copy|listen) has waited /);
  const labels = Array.from({ length: trace.waits.count }, (_, wait) => textsOfWait(trace, wait, 0)[0]);
  expect(labels).toContainEqual(expect.stringMatching(/^still waiting for the event "\w+" at reasons.mjs:\d+, since /));
});

it.runIf(existsSync(join(root, 'dist/native')))('an endless loop is reported at its line', async () => {
  const { report } = startRunning('endless.mjs');
  const expected = { message: expect.stringMatching(/^search has been blocking the event loop for [\d.]+ m?s\.$/), place: { line: 3 } };
  await vi.waitFor(() => expect(report().findings).toMatchObject([expected]), patiently);
});

const hangRules = ['deadlock', 'resource-exhausted', 'never-settled'];
const sample = ['resource-exhausted/unreadOutput.ts'];

// As the editor follows a run.
it.each(byEffort(sample, corpus))('%s has no hang while it runs that it does not have at its end', async (program) => {
  const source = readFileSync(join(corpusFolder, program), 'utf8');
  const { child, cwd, closed, folder } = start(join(corpusFolder, program));
  await vi.waitFor(() => expect(existsSync(join(folder, 'run.json')) || child.exitCode !== null).toBe(true), {
    timeout: 90_000,
    interval: 5,
  });
  const seen = new Set<string>();
  const note = (findings: readonly Finding[]): void => {
    for (const { rule, location } of findings) if (hangRules.includes(rule)) seen.add(`${location?.line}: ${rule}`);
  };
  const stop = followTrace(
    join(cwd, 'run.ctrace'),
    (create, isLive) => {
      const live = create() as LiveSource;
      if (isLive) live.onChange((change) => void (change.live && live.advance().then(live.findings).then(note)));
    },
    () => undefined,
  );
  const lines = source.split('\n');
  const announced = lines.flatMap((line, at) =>
    hangRules.flatMap((rule) => (line.includes(`finds: ${rule}:`) ? `${at + 1}: ${rule}` : [])),
  );
  const errors = announced.filter((text) => !text.endsWith('never-settled'));
  if (source.includes('stop me')) {
    await vi.waitFor(() => expect([...seen]).toEqual(expect.arrayContaining(errors)), patiently);
    await new Promise((resume) => setTimeout(resume, byEffort(0, 2500)));
    child.kill();
  }
  await closed;
  stop();
  expect(announced).toEqual(expect.arrayContaining([...seen]));
});
