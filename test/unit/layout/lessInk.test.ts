// What the space-time diagram leaves out: equal rounds, and the labels of a broadcast but one.

import { describe, expect, it } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { arrange } from '../../../src/layout/diagram/arrange.ts';
import { findBroadcasts } from '../../../src/layout/diagram/broadcasts.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { drawDiagram } from '../../../src/layout/diagram/drawDiagram.ts';
import { sliceDiagram } from '../../../src/layout/diagram/sliceDiagram.ts';
import { traceOfAnnotations } from '../../support/nodeRuns.ts';

/** A round is like `beat b c`: the node `a` sends that name to these nodes. `!c` is dropped, and `=leader` is a state of `a`. */
function pictureOf(rounds: readonly string[], pauseUs = 100_000, columnWidth = 100) {
  let nowUs = 0;
  const annotations = rounds.flatMap((round, at) => {
    const [text, ...peers] = round.split(' ');
    const timed = (fields: object) => {
      nowUs += 10;
      return { ...fields, ownTime: nowUs };
    };
    nowUs += pauseUs;
    if (text.startsWith('=')) return [timed({ step: 'state', node: 'a', text: JSON.stringify({ role: text.slice(1) }) })];
    const sends = peers.map((to) => timed({ step: to[0] === '!' ? 'drop' : 'send', node: 'a', to: to.at(-1), id: `${at}${to}`, text }));
    return [...sends, ...peers.filter((to) => to[0] !== '!').map((to) => timed({ step: 'receive', node: to, id: `${at}${to}` }))];
  });
  const arrangement = arrange(graphOf(traceOfAnnotations(annotations)), defaultDiagramOptions);
  const { diagram } = arrangement;
  const slice = sliceDiagram(arrangement, diagram, 1e6);
  const frame = { fromX: 0, toX: diagram.toX, left: 50, width: 50 + columnWidth * diagram.toX, rowHeight: 100, rows: diagram.nodes.length };
  const labels = drawDiagram(diagram, slice, frame, null).flatMap((shape) => (shape.kind === 'text' ? shape.text : []));
  return { labels, folds: slice.folds.map(({ count, rounds, text }) => `${count} ${text} in ${rounds}`), arrows: slice.arrows.length };
}

const beats = (count: number): string[] => Array(count).fill('beat b c');

describe('equal rounds', () => {
  it('fold in a short run, after the first one', () => {
    const { folds, arrows, labels } = pictureOf(['vote b c', ...beats(3), 'beat c b', ...beats(2)]);
    expect([folds, arrows]).toEqual([['10 beat in 5'], 4]);
    expect(labels).toContain('10 messages in 5 equal rounds');
  });

  it.each([
    ['a lost message', 'beat b !c'],
    ['another message', 'append b'],
    ['a change of state', '=follower'],
  ])('end at %s, which is drawn', (_, news) => {
    const { folds } = pictureOf([...beats(6), news, ...beats(6)]);
    expect(folds.map((fold) => fold.replace(/\d+/g, 'n'))).toEqual(['n beat in n', 'n beat in n']);
  });

  it('stay if they are few, or follow each other without a pause', () => {
    expect([pictureOf(beats(3)).folds, pictureOf(beats(9), 0).folds]).toEqual([[], []]);
  });
});

it('a broadcast keeps one label if that of another node arrives in between', () => {
  const send = (node: string, to: string) => ({ step: 'send', node, to, id: node + to, text: 'commit' });
  const steps = [send('b', 'a'), send('a', 'b'), { step: 'receive', node: 'a', id: 'ba' }, send('a', 'c')];
  const arrangement = arrange(graphOf(traceOfAnnotations(steps)), defaultDiagramOptions);
  const firstSends = findBroadcasts(arrangement.diagram, sliceDiagram(arrangement, { fromX: -1, toX: 100 }, 100));
  expect([firstSends.size, new Set(firstSends.values()).size]).toEqual([3, 2]);
});

it('a short state has its whole label', () => {
  const messages = Array.from({ length: 30 }, (_, at) => `m${at} b`);
  expect(pictureOf(['=idle', ...messages, '=critical', '=idle', ...messages], 0, 14).labels).toContain('critical');
});

it('a broadcast has one label, and the next one has its own', () => {
  const { labels } = pictureOf(['vote b c d', 'vote b c d', 'commit b c'], 0);
  expect(labels.filter((text) => text === 'vote' || text === 'commit').sort()).toEqual(['commit', 'vote', 'vote']);
});
