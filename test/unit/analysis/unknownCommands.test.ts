// What readers conclude from a command whose outcome is unknown, or whose call is only presumed.

import { expect, it } from 'vitest';
import { commandsOf } from '../../../src/analysis/attribution/commandFacts.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { withPresumedCall } from '../../../src/analysis/rules/presumedCalls.ts';
import { serviceWaitOf, unansweredTime } from '../../../src/analysis/services/serviceWaits.ts';
import { labelTime } from '../../../src/analysis/workload/labelTime.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import type { CommandStep } from '../../../src/model/kinds/serviceKinds.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { unknownAwaited } from '../../../src/model/wire/records.ts';
import { replay } from '../../../src/replay/replay.ts';
import { actionOfLabel } from '../../../src/report/actions.ts';
import { translateText } from '../../../src/text/translate.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

const ms = 1e6;

/** A function waits from 1 ms to 902 ms. A command lasts from 1 ms to 901 ms. */
function traceWith(step: CommandStep, answers: number): Trace {
  const { code, fields } = observationTypes.command;
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
    records.watchStart(0);
    records.promise(0);
    records.enter(1 * ms, 1);
    records.suspend(1 * ms, records.tasks, 2, unknownAwaited);
    records.turnEnd(1 * ms);
    const command = { command: 1, connection: 1, service: 'MySQL', role: 'read', ageNs: 900 * ms, polledNs: 900 * ms } as const;
    records.observation(901 * ms, code, 0, fields.encode({ ...command, step, answers }));
    records.resume(902 * ms, records.tasks);
    records.exit(902 * ms, records.tasks);
  });
  return replay({ ...testManifest, level: 'watch' }, [segment]);
}

const waitOf = (trace: Trace): number => trace.waits.count - 1;

it('a command whose answer was not followed explains no wait, unlike one that was lost', () => {
  const [lost, unknown] = [traceWith('lost', 0), traceWith('unknown', 0)];
  expect(unansweredTime(lost, waitOf(lost), 0, Infinity)).toBe(899 * ms);
  expect([serviceWaitOf(unknown, waitOf(unknown)), commandsOf(unknown)[0]!.polledNs]).toEqual([null, 0]);
});

it('a command whose answer hides its outcome is answered, and explains its wait', () => {
  const trace = traceWith('unknown', 1);
  expect(serviceWaitOf(trace, waitOf(trace))).toMatchObject({ command: { isAnswered: true }, serverNs: 900 * ms });
});

it('a presumed command is worded as such in the critical path', () => {
  const trace = traceWith('succeeded', 1);
  const times = [...criticalPath(trace, { kind: 'task', index: trace.tasks.count - 1 })].flatMap((step) => labelTime(trace, step));
  const detailed = times.filter(({ label }) => label.kind !== 'run' && label.kind !== 'ready');
  expect(detailed.map(({ label }) => actionOfLabel(trace, label, 0).label)).toEqual([expect.stringContaining(', probably for ')]);
});

it('a presumed command is worded as such in the description of a hang', () => {
  const { code, fields } = observationTypes.command;
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
    records.string('MySQL SELECT stock');
    records.samplingStart(0);
    records.promise(0);
    records.enter(1 * ms, 1);
    records.suspend(1 * ms, records.tasks, 2, unknownAwaited);
    records.turnEnd(1 * ms);
    const command = { command: 1, connection: 1, service: 'MySQL', role: 'read', name: 1, ageNs: 8999 * ms, polledNs: 9000 * ms } as const;
    records.observation(9000 * ms, code, 0, fields.encode({ ...command, step: 'sent', answers: 0 }));
  });
  const trace = replay({ ...testManifest, level: 'watch', ended: { atNs: 9000 * ms, code: null, signal: 'SIGINT' } }, [segment]);
  expect(collectFindings(trace).map(({ message }) => translateText(message))).toEqual([
    expect.stringContaining('for a command, probably MySQL SELECT stock'),
  ]);
});

it('a finding about a command says that its call is presumed', () => {
  const trace = traceWith('lost', 0);
  const evidence = [{ kind: 'span', index: commandsOf(trace)[0].span }] as const;
  const found = {
    id: '',
    severity: 'error',
    name: 'f',
    location: { file: '/app/app.ts', line: 2, column: 1 },
    count: 1,
    related: [],
    evidence,
  } as const;
  const { message } = withPresumedCall(trace, { ...found, message: translatableText('It failed.') });
  expect(translateText(message)).toMatch(/^It failed\. It is not certain which call sent /);
});
