// Merges a recorded run with runs that have nothing to do with it. Its findings must stay the same.

import { threadOfEvidence } from '../../src/analysis/findings/evidenceTime.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { familyName, threadFile, threadName } from '../../src/analysis/threadNames.ts';
import type { RunManifest } from '../../src/model/contract/launch.ts';
import type { RecordedRun } from '../../src/model/stored/recordedRun.ts';
import type { TranslatableText } from '../../src/model/texts/translatableText.ts';
import { runOf } from '../../src/model/trace/runs.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { activityOutcomes, codeOf, gapReasons, spanKinds } from '../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { mergeRuns } from '../../src/replay/machines/mergeRuns.ts';
import { replay } from '../../src/replay/replay.ts';
import { translateText } from '../../src/text/translate.ts';
import { type SimulatedMachine, simulateMachines } from './simulatedMachines.ts';

interface Unrelated extends Pick<SimulatedMachine, 'manifest' | 'hasNoEnd' | 'finish'> {
  /** Its start, from that of the other run. */
  readonly startMs?: number;
}

/** It starts before the other run and outlasts it, unless `startMs` says otherwise. */
const endNs = 100e9;
const defaultStartMs = -10_000;
const hourMs = 3_600_000;

const trigger = { kind: 'slow-request', atNs: endNs, durationNs: 1e9, detail: 'GET /' } as const;

function addGap(records: RecordWriter): void {
  records.gapStart(1, codeOf(gapReasons, 'expired'));
  records.checkpoint(endNs - 1, { ...records.state, records: 1000, lost: 0, strings: 0, sites: 1, shared: 0, series: 0 });
}

const kinds = {
  crashed: { manifest: { ended: { atNs: endNs, code: 1, signal: null } }, finish: (records) => records.end(endNs, 1, 0) },
  killed: { manifest: { ended: { atNs: endNs, code: null, signal: 'SIGKILL' } }, finish: () => undefined },
  'still running': { hasNoEnd: true, manifest: { savedNs: endNs }, finish: () => undefined },
  'without an end': { hasNoEnd: true, finish: () => undefined },
  'saved by a trigger': { hasNoEnd: true, manifest: { savedNs: endNs, trigger }, finish: () => undefined },
  'with a gap': { finish: addGap },
  'at level watch': { manifest: { level: 'watch' } },
  imported: { hasNoEnd: true, manifest: { imported: { format: 'chrome', file: 'other.json', notes: [] } } },
  'with a test that passes': {
    finish(records) {
      records.activityStart(1, 1, codeOf(spanKinds, 'test'), 'a');
      records.activityEnd(endNs, 1, codeOf(spanKinds, 'test'), 'a', 0, codeOf(activityOutcomes, 'succeeded'), '', 0);
      records.end(endNs, 0, 0);
    },
  },
  'on a large machine': {
    manifest: { machine: { hostname: 'other', platform: 'linux', architecture: 'x64', cpuModel: '', cpus: 256, memoryBytes: 1 } },
  },
  'much earlier': { startMs: -20 * hourMs },
  'much later': { startMs: 20 * hourMs },
  'with a gap, at level watch, without an end': { hasNoEnd: true, manifest: { level: 'watch' }, finish: addGap },
} satisfies Record<string, Unrelated>;

export type UnrelatedKind = keyof typeof kinds;
export const unrelatedKinds = Object.keys(kinds) as readonly UnrelatedKind[];

function unrelatedRun({ manifest, startMs = defaultStartMs, ...rest }: Unrelated, { startedAt }: RunManifest): RecordedRun {
  const own = { ...manifest, startedAt: new Date(Date.parse(startedAt) + startMs).toISOString() };
  return simulateMachines([{ name: 'other', manifest: own, ...rest }], [], endNs)[0]!.run;
}

/** The findings that a merge has lost (`-`) or added (`+`). `places`: where the other run is among the inputs. */
export function changesByMerging(
  run: RecordedRun,
  alone: Trace,
  others: readonly (UnrelatedKind | RecordedRun)[],
  places: readonly ('first' | 'last')[] = ['first', 'last'],
): readonly string[] {
  const expected = describeFindings(alone, run.manifest.runId);
  return others.flatMap((kind) =>
    places.flatMap((place) => {
      const other = typeof kind === 'string' ? unrelatedRun(kinds[kind], run.manifest) : kind;
      const inputs = (place === 'first' ? [other, run] : [run, other]).map((each) => ({ name: each.manifest.runId, run: each }));
      const { manifest, threads } = mergeRuns(inputs, 'merged').run;
      const actual = describeFindings(Object.assign(replay(manifest, threads), { invariants: alone.invariants }), run.manifest.runId);
      const lost = expected.filter((text) => !actual.includes(text)).map((text) => `- ${text}`);
      const added = actual.filter((text) => !expected.includes(text)).map((text) => `+ ${text}`);
      return [...lost, ...added].map((text) => `${typeof kind === 'string' ? kind : other.manifest.command.at(-1)}, ${place}: ${text}`);
    }),
  );
}

/** Threads have other names in a merged trace, and there the first process has one too. */
function describeFindings(trace: Trace, runId: string): readonly string[] {
  const names = new Set(
    [...trace.threads.keys()].flatMap((thread) => [threadName, threadFile, familyName].map((nameOf) => nameOf(trace, thread))),
  );
  const masked = ({ english, values }: TranslatableText): TranslatableText => ({
    english,
    values: values.map((value) =>
      typeof value === 'string' ? (names.has(value) ? '…' : value) : 'english' in value ? masked(value) : value,
    ),
  });
  const withoutNames = (text: TranslatableText | null): string =>
    text === null ? '' : translateText(masked(text)).replace('The process …', 'The process');
  return collectFindings(trace)
    .filter(({ evidence }) => runOf(trace, threadOfEvidence(trace, evidence[0]!)).runId === runId)
    .map(({ rule, severity, location, message, suggestion }) =>
      [rule, severity, location?.line, withoutNames(message), withoutNames(suggestion)].join(' '),
    );
}
