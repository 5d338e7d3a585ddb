// The stacks that the addon samples while the event loop is blocked, and the line that they blame.
//
// A sample is a line of fields with tabs between them: the time range that it stands for, the fields of each frame in user code, and a package.

export interface SampledFrame {
  /** Path or URL. */
  readonly script: string;
  /** From 1, like `column`, in the script as it runs. */
  readonly line: number;
  readonly column: number;
  readonly name: string;
  /** The function that this frame is calling; empty if unknown. */
  readonly callee: string;
  /** Whether the script has a source map. */
  readonly isCompiled: boolean;
}

export interface StackSample {
  readonly fromNs: number;
  readonly toNs: number;
  /** Innermost first. Empty outside of user code, and while a module is loaded. */
  readonly frames: readonly SampledFrame[];
  /** The one that user code or the event loop has called; empty if none is running. */
  readonly packageName: string;
  /** Set while Node.js loads one of its own modules. */
  readonly isLoadingNode?: true;
}

/** A stall of a main thread that lasted until the process was killed. */
export interface EndlessStall {
  readonly pid: number;
  readonly startNs: number;
  /** The function that ran for most of the time; empty if it is anonymous. */
  readonly name: string;
  /** Empty if no stack was sampled. */
  readonly file: string;
  /** 0 if unknown. */
  readonly line: number;
}

/** Follows the pid in the name of the file that has the samples of a stall in progress. */
export const samplesFileSuffix = '.stall';

const fieldsPerFrame = 6;
/** It stands in the place of the package, and no package can have this name. */
const nodeLoader = 'node:';

/** Ignores an incomplete last line. Runs in the traced program, and therefore uses no iterators. */
export function parseSamples(text: string): readonly StackSample[] {
  return text.split('\n').slice(0, -1).map(parseSample);
}

function parseSample(line: string): StackSample {
  const fields = line.split('\t');
  const integer = (at: number): number => (Number.isSafeInteger(Number(fields[at])) ? Math.max(0, Number(fields[at])) : 0);
  const frames: SampledFrame[] = [];
  for (let at = 2; at + fieldsPerFrame <= fields.length; at += fieldsPerFrame) {
    const position = { script: fields[at]!, line: integer(at + 1), column: integer(at + 2) };
    frames.push({ ...position, name: fields[at + 3]!, callee: fields[at + 4]!, isCompiled: fields[at + 5] === '1' });
  }
  const sample = { fromNs: integer(0), toNs: integer(1), frames, packageName: fields[2 + frames.length * fieldsPerFrame] ?? '' };
  return sample.packageName === nodeLoader ? { ...sample, packageName: '', isLoadingNode: true } : sample;
}

/** The stack of the line with the most time in the range. Empty unless user code was on the stack for a third of the range. */
export function busiestStack(samples: readonly StackSample[], startNs: number, endNs: number): readonly SampledFrame[] {
  const byLine = new Map<string, number>();
  let busiest = { frames: [] as readonly SampledFrame[], ns: 0 };
  let userNs = 0;
  samples.forEach(({ fromNs, toNs, frames }) => {
    const top = frames[0];
    if (top === undefined || toNs <= startNs || toNs > endNs) return;
    const sampleNs = toNs - Math.max(fromNs, startNs);
    // A line of compiled code can be the whole file.
    const key = `${top.script}:${top.line}:${top.isCompiled ? top.column : 0}`;
    const ns = (byLine.get(key) ?? 0) + sampleNs;
    byLine.set(key, ns);
    userNs += sampleNs;
    if (ns > busiest.ns) busiest = { frames, ns };
  });
  return userNs >= (endNs - startNs) / 3 ? busiest.frames : [];
}

/** The time of the samples in user code that lack the innermost named function of the {@link busiestStack}. */
export function timeBesideBusiest(samples: readonly StackSample[], startNs: number, endNs: number): number {
  const named = busiestStack(samples, startNs, endNs).find(({ name }) => name !== '');
  if (named === undefined) return 0;
  return samples
    .filter(({ toNs, frames }) => toNs > startNs && toNs <= endNs && frames.length > 0)
    .filter(({ frames }) => !frames.some(({ name, script }) => name === named.name && script === named.script))
    .reduce((sum, { fromNs, toNs }) => sum + toNs - Math.max(fromNs, startNs), 0);
}

/** Null unless one package ran for half of the range. */
export function busiestPackage(samples: readonly StackSample[], startNs: number, endNs: number): { name: string; ns: number } | null {
  const byName = new Map<string, number>();
  let busiest = { name: '', ns: 0 };
  samples.forEach(({ fromNs, toNs, packageName: name }) => {
    if (name === '' || toNs <= startNs || toNs > endNs) return;
    const ns = (byName.get(name) ?? 0) + toNs - Math.max(fromNs, startNs);
    byName.set(name, ns);
    if (ns > busiest.ns) busiest = { name, ns };
  });
  return busiest.ns > 0 && busiest.ns >= (endNs - startNs) / 2 ? busiest : null;
}
