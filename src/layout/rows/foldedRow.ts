// A collapsed row that stands for the rest of a long list, and names what it contains.

import type { NewRow } from './rowBuilder.ts';
import { lowSize } from './trackSize.ts';

const maxNames = 12;
const maxNameLength = 80;

export function foldedRow(key: number, label: string, names: readonly string[]): NewRow {
  const distinct = [...new Set(names)];
  const listed = distinct.slice(0, maxNames).map((name) => name.slice(0, maxNameLength));
  const note = (distinct.length > maxNames ? [...listed, '…'] : listed).join(', ');
  return { ...lowSize, kind: 'group', lane: -1, key, label, note, collapsible: true, collapsed: true };
}
