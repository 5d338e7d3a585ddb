// Records clusters of instances, and compares the arrows of generated ones with the messages that they print.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { generateClusters } from '../../support/generatedCluster.ts';
import { seed } from '../../support/seed.ts';
import { record } from './record.ts';
import { makeFolder } from './runs.ts';

export async function recordSource(source, options, node = process.execPath) {
  const folder = makeFolder();
  writeFileSync(join(folder, 'cluster.mjs'), source);
  const ended = await record([...options, 'cluster.mjs'], { node, cwd: folder });
  expect(ended).toMatchObject({ code: 0, stderr: '' });
  return { ...ended, graph: graphOf(loadTrace(ended.trace).trace) };
}

export function arrowsOf({ messages, nodes, names, texts }) {
  return Array.from({ length: messages.count }, (_, at) => {
    const { text, isReply, aside } = names[messages.name[at]];
    const [from, to] = [messages.from[at], messages.to[at]].map((node) => nodes[node]?.name ?? '?');
    return aside ? [] : `${from} ${isReply ? '~>' : '->'} ${to}: ${text}${texts[messages.values[at]] ?? ''}`;
  }).flat();
}

/** Runs one in `share` of the generated clusters. */
export async function expectGeneratedArrows(node, share) {
  const { stdout, graph } = await recordSource(generateClusters(seed, share), ['--instances', 'Peer,peer', '--message-fields', 'n'], node);
  const { messages, points, nodes, texts } = graph;
  const got = nodes.map(() => 0);
  const gotBefore = Array.from(points.kind, (kind, at) => {
    if (kind === pointCode.receive || (kind === pointCode.mark && texts[points.detail[at]].startsWith('receive'))) got[points.node[at]]++;
    return got[points.node[at]];
  });
  const open = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .map(([name, from, to, n, count]) => `${name} ${to} (${n}) from ${name} ${from} after ${count}`);
  expect(open.length).toBeGreaterThan(1000 / share);
  const drawn = Array.from(messages.from, (from, at) => {
    const sender = from < 0 ? '' : ` ${nodes[from].name} after ${gotBefore[messages.send[at]]}`;
    return `${nodes[messages.to[at]].name} ${texts[messages.values[at]]} from${sender}`;
  });
  const isUnknown = (arrow) => arrow.endsWith('from');
  const unexpected = [...drawn.filter((arrow) => !isUnknown(arrow)), ...drawn.filter(isUnknown)].filter((arrow) => {
    const at = isUnknown(arrow) ? open.findIndex((sent) => sent.startsWith(arrow)) : open.indexOf(arrow);
    return at < 0 || !open.splice(at, 1);
  });
  expect({ unexpected, missing: open }).toEqual({ unexpected: [], missing: [] });
  // Only one object that several nodes have queued, without an envelope, and a copy that was kept have no certain sender.
  expect(drawn.filter((arrow) => isUnknown(arrow) && !/^(?:(?:inbox|closures)\w+Forwards|kept)/.test(arrow))).toEqual([]);
}
