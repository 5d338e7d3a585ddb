// Decides what the band of a node says in each state, and which color it has.

import { type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';
import { shownState } from '../../analysis/nodes/parseState.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import { grayHue, huesOfNames } from '../hue.ts';

export interface BandLabel {
  readonly text: string;
  /** The text of the first field, which decides the color. */
  readonly value: string;
  readonly hue: number;
}

/** None is green: a color only tells values apart, and must not call one of them good. */
const hues = [1, 3, 4, 0];

/** With more values, the field is a counter or data. */
const maxColored = 10;

/**
 * By the index of a state. The first field is the label, and the second one is added if it changes about as rarely, as a term does.
 * The value in which most nodes start is gray. No color depends on a duration, which would differ in the next run.
 * O(points).
 */
export function labelStates({ points, states, nodes }: NodeGraph): readonly BandLabel[] {
  const fields = states.map(shownState).map((state) => [fieldText(state, 0), fieldText(state, 1)]);
  const changes = [0, 0];
  const firstValues = new Map<number, string>();
  const last = nodes.map(() => -1);
  for (let point = 0; point < points.count; point++) {
    const kind = points.kind[point];
    const node = points.node[point];
    if (kind !== pointCode.state && kind !== pointCode.down && kind !== pointCode.end) continue;
    const value = kind === pointCode.state ? fields[points.detail[point]]?.[0] : undefined;
    if (value && !firstValues.has(node)) firstValues.set(node, value);
    if (kind === pointCode.state)
      for (const at of [0, 1]) if (fields[points.detail[point]]?.[at] !== fields[points.detail[last[node]]]?.[at]) changes[at]++;
    last[node] = kind === pointCode.state ? point : -1;
  }
  const initial = mostFrequent([...firstValues.values()]);
  const others = [...new Set(fields.map(([first]) => first))].filter((value) => value !== initial && value !== '');
  const hueOfValue = huesOfNames(others.length < maxColored ? others : [], hues);
  const hasSecond = fields.some(([, second]) => second !== fields[0][1]) && changes[1] <= 2 * changes[0] + 4;
  return fields.map(([first, second]) => ({
    text: hasSecond && second !== '' ? `${first} · ${second}` : first,
    value: first,
    hue: hueOfValue.get(first) ?? grayHue,
  }));
}

/** The alphabet decides a tie, because nodes start in any order. */
function mostFrequent(values: readonly string[]): string | undefined {
  const groups = Map.groupBy(values.toSorted(), (value) => value);
  return [...groups.values()].sort((a, b) => b.length - a.length)[0]?.[0];
}

/** `leader`, `term 2`. A word in the first field speaks for itself. */
function fieldText(state: NodeState, at: number): string {
  const [name, value] = Object.entries(state)[at] ?? [];
  if (name === undefined || (at > 0 && value === null)) return '';
  return at === 0 && typeof value === 'string' && value !== '' ? value : `${name} ${value ?? '–'}`;
}
