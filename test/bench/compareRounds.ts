// Measures two builds in turns, and says which figures are worse in every round, or in most.

import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';

/** The figures of one build in one round. Less is better. */
export type Figures = Readonly<Record<string, number>>;

/** Equal intervals between frames differ by their rounding, and equal CPU times by about this much. */
const resolution = 0.02;

/** Returns the figures by build and round. The builds take turns to go first. */
export async function inTurns<Build, Result>(
  builds: readonly Build[],
  rounds: number,
  measure: (build: Build) => Promise<Result>,
): Promise<readonly (readonly Result[])[]> {
  const all = builds.map((build) => ({ build, results: [] as Result[] }));
  for (let round = 0; round < rounds; round++)
    for (const { build, results } of round % 2 === 0 ? all : all.toReversed()) results.push(await measure(build));
  return all.map(({ results }) => results);
}

export interface Comparison extends BenchmarkResult {
  /** `worse` in every round, or `inconclusive` if only in most: one noisy round must not clear a regression. */
  readonly verdict: 'worse' | 'inconclusive' | null;
}

/**
 * @param units - by figure, for those that are not in milliseconds
 * @throws Error if a figure is missing in a round, because it would otherwise count as no worse
 */
export function compareRounds(
  part: string,
  [own, base]: readonly (readonly Figures[])[],
  units: Readonly<Record<string, string>> = {},
): readonly Comparison[] {
  return Object.keys(own[0]).map((figure) => {
    const name = `${part}: ${figure}`;
    const [values, baseValues] = [own, base].map((rounds) => rounds.map((figures) => figures[figure]));
    if (![...values, ...baseValues].every(Number.isFinite)) throw new Error(`"${name}" was not measured in every round.`);
    const ratios = values.map((value, round) => value / baseValues[round]);
    const verdict = verdictOf(ratios);
    const unit = units[figure] ?? 'ms';
    const note = `base ${percentile(baseValues, 0.5).toFixed(1)} ${unit}, ratios ${ratios.map((ratio) => ratio.toFixed(2)).join(' ')}`;
    return { ...createResult(name, unit, values, { note: verdict === null ? note : `${note}  ${verdict.toUpperCase()}` }), verdict };
  });
}

function verdictOf(ratios: readonly number[]): Comparison['verdict'] {
  const worse = ratios.filter((ratio) => ratio > 1 + resolution).length;
  if (worse === ratios.length) return 'worse';
  return worse > ratios.length / 2 ? 'inconclusive' : null;
}
