// Benchmark results with their targets, and how they are printed.

export interface BenchmarkResult {
  readonly name: string;
  readonly median: number;
  readonly minimum: number;
  readonly maximum: number;
  readonly unit: string;
  readonly target?: number;
  /** Estimate of the best result that any tracer could reach, for example by recording nothing. */
  readonly bestPossible?: number;
  /** True by default. */
  readonly lessIsBetter?: boolean;
  readonly note?: string;
}

export type Benchmark = () => Promise<readonly BenchmarkResult[]>;

/** Summarizes several measurements. */
export function createResult(
  name: string,
  unit: string,
  values: readonly number[],
  options: Pick<BenchmarkResult, 'target' | 'bestPossible' | 'lessIsBetter' | 'note'> = {},
): BenchmarkResult {
  const sorted = values.toSorted((a, b) => a - b);
  return { name, unit, median: sorted[sorted.length >> 1], minimum: sorted[0], maximum: sorted.at(-1)!, ...options };
}

export function percentile(values: readonly number[], part: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(part * sorted.length))];
}

const short = (value: number): string => (value >= 100 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(2));

/** Formats a line with median, range, target and best possible result. */
export function formatResult(result: BenchmarkResult): string {
  const better = result.lessIsBetter !== false;
  const reached =
    result.target === undefined ? '' : (better ? result.median <= result.target : result.median >= result.target) ? ' reached' : ' missed';
  return [
    result.name.padEnd(62),
    `${short(result.median)} ${result.unit}`.padStart(12),
    `(${short(result.minimum)} – ${short(result.maximum)})`.padStart(20),
    result.target === undefined ? '' : `target ${better ? '≤' : '≥'} ${short(result.target)}${reached}`,
    result.bestPossible === undefined ? '' : `best possible ${short(result.bestPossible)}`,
    result.note ?? '',
  ]
    .filter((part) => part !== '')
    .join('  ');
}
