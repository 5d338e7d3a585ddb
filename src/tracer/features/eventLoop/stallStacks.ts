// Records which line ran during a stall of the main thread, and which packages ran between stalls, from the samples of the addon's watchdog.

import { dirname, sep, toNamespacedPath } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import {
  busiestPackage,
  busiestStack,
  parseSamples,
  type StackSample,
  samplesFileSuffix,
  timeBesideBusiest,
} from '../../../model/contract/stackSamples.ts';
import { guarded } from '../../base/guard.ts';
import { join } from '../../base/joinPath.ts';
import type { ErrorPlace } from '../../loading/errorPlaces.ts';
import { readSource } from '../../loading/sourceFiles.ts';
import type { UserStacks } from '../../resources/userStacks.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';

/** The addon calls V8, whose binary interface can change with each major version of Node.js. */
const testedNodes: readonly number[] = [22, 24, 26];
/** The watchdog falls asleep only after more idle time than this. */
const wakeAfterIdleNs = 8e6;
/** More than two ticks of the watchdog, also on a busy machine. */
const minLateNs = 45e6;

export const stallStacks: Feature = { name: 'stalls', level: 'watch', start: sampleStalls };

function sampleStalls({ addon: watchdog, contract, recorder, stacks, stallDetector, isSimulated }: Tracer): void {
  const isTested = testedNodes.includes(Number.parseInt(process.versions.node, 10)) && process.versions.electron === undefined;
  if (!isMainThread || !isTested || contract.isDebugged || isSimulated || watchdog === undefined) return;
  const file = toNamespacedPath(join(contract.folder, process.pid + samplesFileSuffix));
  const included = (contract.includedPaths ?? []).map((path) => `${path}\n${pathToFileURL(path).href}\n`).join('');
  watchdog.startWatchdog(file, dirname(contract.preload) + sep, BigInt(contract.origin), included);
  const recordPackages = (text: string): void =>
    parseSamples(text).forEach(
      ({ toNs, packageName }) => void recorder.observe('packageSample', 0, { atNs: toNs, name: packageName }, true),
    );
  let wokenAtIdleNs = 0;
  stallDetector.listener = {
    onTurn(idleNs) {
      const ticks = contract.level !== 'watch' && recorder.hasFullDetail ? watchdog.takeTickSamples() : '';
      if (ticks !== '') guarded('the event loop', recordPackages, ticks);
      if (idleNs - wokenAtIdleNs < wakeAfterIdleNs) return;
      wokenAtIdleNs = idleNs;
      watchdog.wakeWatchdog();
    },
    onStall(startNs, endNs) {
      const record = (site: number, callee: string): void => recorder.observe('stallFrame', site, { stallNs: startNs, callee });
      guarded('the event loop', () => {
        const samples = parseSamples(watchdog.takeSamples());
        samples.forEach(({ fromNs, toNs, isLoadingNode }) => {
          if (isLoadingNode && toNs > startNs) recorder.observe('nodeLoading', 0, { startNs: Math.max(startNs, fromNs), endNs: toNs });
        });
        const library = busiestPackage(samples, startNs, endNs);
        if (library !== null) recorder.observe('stallPackage', 0, { stallNs: startNs, name: library.name, ns: Math.round(library.ns) });
        const otherNs = Math.round(timeBesideBusiest(samples, startNs, endNs));
        if (otherNs > 0) recorder.observe('stallShared', 0, { stallNs: startNs, ns: otherNs });
        const places = recorder.withoutRecording(() => findBusiest(samples, startNs, endNs, stacks));
        places.forEach((place) => void record(stacks.sites.siteOf(place), place.callee));
      });
      // Even without a result, so that the time spent here does not look as if the event loop had waited.
      record(0, '');
    },
  };
}

function findBusiest(samples: readonly StackSample[], startNs: number, endNs: number, stacks: UserStacks): readonly SampledPlace[] {
  const busiest = busiestStack(samples, startNs, endNs);
  const places = busiest.flatMap((frame) => {
    const place = stacks.places?.placeOfFrame(frame, true);
    return place === undefined ? [] : [{ ...place, callee: frame.callee }];
  });
  const isLate = samples.some(
    ({ frames, fromNs, toNs }) => frames === busiest && toNs - fromNs > Math.max(minLateNs, (endNs - startNs) / 2),
  );
  return isLate ? correctLateSample(places) : places;
}

interface SampledPlace extends ErrorPlace {
  readonly callee: string;
}

const nativeCalls: readonly string[] = ['JSON.parse(', 'JSON.stringify(', 'structuredClone(', 'Sync('];
const maxLinesBack = 4;

/**
 * Corrects a sample that V8 delayed until after a long native call, so that it shows the next call of a JavaScript function.
 * `stack`: innermost first.
 */
function correctLateSample(stack: readonly SampledPlace[]): readonly SampledPlace[] {
  // A function that calls nothing has only just been entered.
  const callers = stack[0]?.callee === '' && stack.length > 1 ? stack.slice(1) : stack;
  const top = callers[0];
  if (top === undefined || top.callee.endsWith('Sync')) return callers;
  const lines = (readSource(top.file) ?? '').split('\n', top.line);
  for (let line = lines.length; line >= Math.max(1, top.line - maxLinesBack); line--) {
    const text = lines[line - 1]!;
    // The preceding lines belong to another function.
    if (text.startsWith('}')) break;
    if (nativeCalls.some((call) => text.includes(call)))
      return callers.with(0, { ...top, line, column: text.length - text.trimStart().length + 1 });
  }
  return callers;
}
