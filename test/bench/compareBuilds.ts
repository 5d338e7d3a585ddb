// The figures of one program: alone, traced by this build, and traced by the reference.

import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';
import { ratios } from './pairs.ts';
import { referenceName } from './reference.ts';

type Seconds = readonly number[];

export function compareBuilds(name: string, [alone, own, reference]: readonly Seconds[], target?: number): readonly BenchmarkResult[] {
  const note = `${referenceName}: ${percentile(ratios(reference, alone), 0.5).toFixed(2)}`;
  return [
    createResult(`${name} ÷ alone`, '×', ratios(own, alone), { note, ...(target !== undefined && { target }) }),
    createResult(`${name} ÷ ${referenceName}`, '×', ratios(own, reference)),
  ];
}

/** Two runs of the same command. Their ratio shows the noise of a pair. */
export function control(name: string, { alone, again }: Readonly<Record<'alone' | 'again', Seconds>>): BenchmarkResult {
  return createResult(`${name}: control, alone ÷ alone`, '×', ratios(again, alone), { note: `${percentile(alone, 0.5).toFixed(2)} s` });
}
