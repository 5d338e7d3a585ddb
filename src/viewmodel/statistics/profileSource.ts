// Answers the requests about CPU samples: which functions computed, and the samples as a `.cpuprofile`.

import { traceHas } from '../../analysis/coverage.ts';
import { needsProfile } from '../../analysis/path/needsProfile.ts';
import { type Computed, computedIn, type FunctionTime } from '../../analysis/time/computedFunctions.ts';
import { exportCpuProfile } from '../../analysis/time/cpuProfile.ts';
import { grayHue } from '../../layout/hue.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { sumOf } from '../../model/sumOf.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ProfileSubject } from '../../protocol/profile.ts';
import type { Phrase } from '../../protocol/selection.ts';
import type { Area, Ranking } from '../../protocol/statistics.ts';
import type { TimelineSource } from '../../protocol/timelineSource.ts';
import { displayName } from '../../text/displayName.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { checkSelection } from '../checkSelection.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { maxEntries } from './rankings.ts';
import type { Scope } from './scope.ts';
import { type SubjectSamples, samplesOfSubject } from './subjectSamples.ts';

export function createProfileSource(
  current: () => { readonly index: TraceIndex },
  scopeOf: (area: Area | null) => Scope,
): Pick<TimelineSource, 'computed' | 'cpuProfile'> {
  const samplesOf = (subject: ProfileSubject): SubjectSamples => {
    const { index } = current();
    if (subject === 'run') return samplesOfSubject(index, scopeOf(null));
    return samplesOfSubject(index, 'kind' in subject ? checkSelection(index.trace, subject) : scopeOf(subject));
  };
  return {
    async computed(subject) {
      const { index } = current();
      const { samples, isByTask } = samplesOf(subject);
      if (samples.length === 0) return subject === 'run' && needsProfile(index.trace) ? { kind: 'offer' } : null;
      return { kind: 'samples', ranking: rankComputed(index, computedIn(samples)), caveat: isByTask ? caveatOnTasks(index.trace) : null };
    },
    cpuProfile: async (subject) => exportCpuProfile(current().index.trace, samplesOf(subject).samples),
  };
}

function caveatOnTasks(trace: Trace): string | null {
  return traceHas(trace, 'level full')
    ? null
    : t('These numbers exclude short calls and promise callbacks, which are recorded only at the full level.');
}

function rankComputed(index: TraceIndex, all: readonly Computed[]): Ranking {
  const entries = all.slice(0, maxEntries).map((each) => ({
    label: labelOf(each),
    note: noteOf(each),
    ns: each.ns,
    hue: hueOf(index, each),
  }));
  const aside = t('self time, of {0}', formatDuration(sumOf(all, ({ ns }) => ns)));
  return { title: t('CPU time by function'), aside, state: 'running', entries, restNs: sumOf(all.slice(maxEntries), ({ ns }) => ns) };
}

function labelOf(computed: Computed): readonly Phrase[] {
  const { owner, name } = computed;
  if (owner === 'tracer') return [{ text: t('Trace Concurrency itself') }];
  if (owner === 'package') return [{ text: t('package {0}', displayName(name)) }];
  return owner === 'node' ? [{ text: `${displayName(name)} · Node.js` }] : functionPhrases(computed);
}

function functionPhrases({ name, location }: FunctionTime): readonly Phrase[] {
  // V8 gives such a function only a number, and a hash in place of its file.
  if (name.startsWith('wasm-function[')) return [{ text: 'WebAssembly' }];
  return [{ text: displayName(name) }, ...(location === null ? [] : [{ text: ` ${shortLocation(location)}`, source: location }])];
}

/** `most in parse index.js:40 · 80 ms of it when called from render page.js:3` */
function noteOf({ ns, under, functions }: Computed): readonly Phrase[] {
  const inner =
    functions.length === 0 ? [] : translatePhrases('{0} in {1}', formatDuration(functions[0].ns), functionPhrases(functions[0]));
  if (under === null) return inner;
  const outer =
    formatDuration(under.ns) === formatDuration(ns)
      ? translatePhrases('when called from {0}', functionPhrases(under))
      : translatePhrases('{0} of it when called from {1}', formatDuration(under.ns), functionPhrases(under));
  return inner.length === 0 ? outer : [...inner, { text: ' · ' }, ...outer];
}

/** A function of the user has the color of its lane, or of that of its caller. Synchronous functions have no lanes. */
function hueOf({ trace, hueOfLane }: TraceIndex, computed: Computed): number {
  const { lanes, sources, strings } = trace;
  const laneOf = (sampled: FunctionTime | null): number =>
    lanes.findIndex(
      ({ kind, source }) =>
        kind === 'taskGroup' && sources.line[source] === sampled?.location?.line && strings[sources.file[source]] === sampled.location.file,
    );
  const lane = [computed, computed.under].map(laneOf).find((found) => found >= 0);
  return lane === undefined ? grayHue : hueOfLane[lane];
}
