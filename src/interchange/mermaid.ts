// Exports a part of the space-time diagram as a sequence diagram of Mermaid. Each message stands at its send, so arrows never cross.

import type { Arrow, Diagram, DiagramSlice } from '../layout/diagram/diagram.ts';
import { messageFaults } from '../model/kinds/faultKinds.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translateCount } from '../text/translate.ts';

/** Mermaid's default for `maxTextSize`. */
const maxLength = 50_000;

/** @throws RangeError if Mermaid would refuse the result */
export function mermaidOf(diagram: Diagram, { dots, arrows, folds, breaks, partitions, density, fromX, toX }: DiagramSlice): string {
  const note = (row: number, text: string): string => `Note over n${row}: ${escapeText(text)}`;
  const across = (text: string): string => `Note over n0,n${diagram.nodes.length - 1}: ${escapeText(text)}`;
  const words: Readonly<Record<string, string>> = { down: t('down'), up: t('restarted') };
  const faultNotes = ({ send, toRow }: Arrow): readonly string[] =>
    diagram.simulation?.faults.flatMap((fault) =>
      messageFaults.includes(fault.kind) && fault.point === send && fault.toRow === toRow ? note(fault.row, fault.label) : [],
    ) ?? [];
  const steps = [
    ...arrows.map((arrow) => ({ x: arrow.fromX, line: [arrowLine(diagram, arrow), ...faultNotes(arrow)].join('\n  ') })),
    ...dots.flatMap(({ x, row, kind, text }) =>
      kind !== 'exit' && (text || words[kind]) ? { x, line: note(row, text || words[kind]) } : [],
    ),
    ...folds.map((fold) => ({ x: fold.fromX, line: across(`${translateCount(fold.count, 'message', 'messages')}: ${fold.text}`) })),
    ...diagram.violations
      .filter(({ x }) => x >= fromX && x <= toX)
      .map(({ x, text }) => ({ x, line: `rect rgb(255, 205, 205)\n  ${across(text)}\n  end` })),
    ...breaks.map(({ x, ns }) => ({ x, line: across(`… ${formatDuration(ns)} …`) })),
    ...partitions.filter((each) => each.fromX >= fromX).map((each) => ({ x: each.fromX, line: across(each.text) })),
  ];
  const lines = [
    ...diagram.nodes.map((name, row) => `participant n${row} as ${escapeText(name)}`),
    ...(arrows.some(({ isPresumed }) => isPresumed) ? [across(t('The arrows between instances are presumed from their calls.'))] : []),
    ...steps.sort((a, b) => a.x - b.x).map(({ line }) => line),
  ];
  const text = `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join('')}`;
  if (density !== null || text.length > maxLength)
    throw new RangeError(
      t(
        'This part is too large for Mermaid, which reads up to {0} characters. Choose a shorter one, or export SVG.',
        formatCount(maxLength),
      ),
    );
  return text;
}

function arrowLine({ names }: Diagram, { fromRow, toRow, name, values, isLost, isInDoubt }: Arrow): string {
  const text = escapeText(names[name].text + values || '…');
  if (fromRow < 0 || toRow < 0)
    return `Note over n${Math.max(fromRow, toRow)}: ${fromRow < 0 ? '? →' : '→ ?'} ${text}${isLost ? ' ✕' : ''}`;
  return `n${fromRow}${names[name].isReply ? '--' : '-'}${isLost ? 'x' : isInDoubt ? '>' : '>>'}n${toRow}: ${text}${isInDoubt ? ' ?' : ''}`;
}

/** Most signs mean something to Mermaid or to HTML, so they become its codes. So does a colon, as in `wrap:`. */
function escapeText(text: string): string {
  return text.replaceAll(/[^\p{L}\p{N} .,_/·…-]/gu, (sign) => `#${sign.codePointAt(0)};`);
}
