// The state of the Messages view that a tab keeps, and that a link or a file carries.

import { type DiagramOptions, defaultDiagramOptions, type Extent } from '../../src/layout/diagram/diagram.ts';
import { type Check, isBoolean, isIndex, isNumber, isRecord, nullOr, shape } from '../../src/model/checks.ts';
import { isDiagramOptions } from '../../src/protocol/diagramFocus.ts';

/** Positions and points differ between a live trace and its file, so each comes with a time. */
export interface StoredDiagram {
  /** An earlier version has saved fewer of them. */
  readonly options: Partial<DiagramOptions>;
  readonly range: Extent;
  /** The first point in view; null if there is none. */
  readonly anchor: { readonly x: number; readonly timeNs: number } | null;
  readonly selected: { readonly point: number; readonly timeNs: number } | null;
}

export interface StoredMessages {
  readonly isShown: boolean;
  /** Null until the user has changed it. It then opens as a new one does. */
  readonly diagram: StoredDiagram | null;
}

const isPosition = (value: unknown): value is number => isNumber(value) && Math.abs(value) <= Number.MAX_SAFE_INTEGER;
const hasPositions = shape({ fromX: isPosition, toX: isPosition });

const isStoredDiagram: Check<StoredDiagram> = shape({
  options: (value): value is Partial<DiagramOptions> => isRecord(value) && isDiagramOptions({ ...defaultDiagramOptions, ...value }),
  range: (value): value is Extent => hasPositions(value) && value.toX - value.fromX >= 1,
  anchor: nullOr(shape({ x: isPosition, timeNs: isPosition })),
  selected: nullOr(shape({ point: isIndex, timeNs: isPosition })),
});

export const isStoredMessages: Check<StoredMessages> = shape({ isShown: isBoolean, diagram: nullOr(isStoredDiagram) });
