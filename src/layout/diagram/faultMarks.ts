// Places and draws the faults of a simulated run. Crashes and partitions look as they do in any run.

import type { NodeGraph, SimulatedGraph } from '../../analysis/nodes/nodeGraph.ts';
import { messageFaults } from '../../model/kinds/faultKinds.ts';
import { translateText } from '../../text/translate.ts';
import { type Chosen, shownCode } from './choosePoints.ts';
import type { Diagram, FaultMark, SimulatedDiagram } from './diagram.ts';
import type { LabelRoom } from './labelRoom.ts';
import type { Placed } from './placePoints.ts';
import { boxOf, type Frame, middleOf, pixelOf, type SignedShape, textWidth } from './shapes.ts';

const pauseHeight = 26;

export function placeFaults(
  { points, messages }: NodeGraph,
  simulation: SimulatedGraph,
  { rowOf, nodes, shown }: Chosen,
  { x, toX, stubX }: Placed,
): SimulatedDiagram {
  const faults = simulation.faults.map(({ kind, point, end, messages: [message], label, sentence }): FaultMark => {
    const receive = messages.receive[message] ?? -1;
    const arrowEnd = shown[receive] > shownCode.hidden ? x[receive] : x[point] + stubX;
    return {
      kind,
      point,
      timeNs: points.timeNs[point],
      row: rowOf[points.node[point]],
      toRow: rowOf[messages.to[message]] ?? -1,
      fromX: x[point],
      toX: message !== undefined ? arrowEnd : kind === 'pause' ? (x[end] ?? toX) : x[point],
      label: translateText(label),
      sentence: translateText(sentence),
    };
  });
  return { faults, nodes: nodes.map((node) => simulation.nodes[node]) };
}

function visibleFaults({ simulation }: Diagram, frame: Frame): readonly FaultMark[] {
  return simulation?.faults.filter(({ row, fromX, toX }) => row >= 0 && toX >= frame.fromX && fromX <= frame.toX) ?? [];
}

/** A paused node keeps its state, so the band stays visible. */
export function pauseShapes(diagram: Diagram, frame: Frame): readonly SignedShape[] {
  return visibleFaults(diagram, frame)
    .filter(({ kind }) => kind === 'pause')
    .flatMap((fault) => {
      const box = boxOf(frame, fault, middleOf(frame, fault.row) - pauseHeight / 2, pauseHeight);
      return (['tinted', 'dashed'] as const).map((style): SignedShape => ({ sign: 'pause', kind: 'box', ...box, ink: 'alarm', style }));
    });
}

/** Each stands beside its arrow, halfway to the next row. */
export function addFaultLabels(room: LabelRoom, diagram: Diagram, frame: Frame): void {
  for (const { kind, row, toRow, fromX, toX, label } of visibleFaults(diagram, frame)) {
    if (!messageFaults.includes(kind)) continue;
    const rows = toRow < 0 || toRow === row ? -1 : toRow - row;
    const x = pixelOf(frame, fromX + (toX - fromX) / (2 * Math.abs(rows)));
    const y = middleOf(frame, row + Math.sign(rows) / 2);
    const places = [0, 12, -12].flatMap((rise) => [x + 8, x - 8 - textWidth(label)].map((left) => [left, y + rise] as const));
    room.add(label, 'alarm', places, true);
  }
}
