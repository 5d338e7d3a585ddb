// What `explore --step --json` reads and prints, one JSON value in each line.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';
import type { NodeState } from '../trace/nodes.ts';

/** `message`: the id of a pending one. `node`: an id or a name. `next` lets time pass until a message is sent. `heal` ends the faults of a node. */
export type StepAction =
  | { readonly kind: 'deliver'; readonly message: number | 'all' }
  | { readonly kind: 'lose' | 'repeat'; readonly message: number }
  | { readonly kind: 'crash' | 'power' | 'pause' | 'partition' | 'heal'; readonly node: string }
  | { readonly kind: 'wait'; readonly ms: number }
  | { readonly kind: 'next' };

export interface PendingMessage {
  readonly id: number;
  readonly name: string;
  /** The ids of nodes. */
  readonly from: string;
  readonly to: string;
  /** Counts the messages of its sender's thread, as the observation `simulatedSend` does. */
  readonly nth: number;
  readonly isDatagram: boolean;
  /** Set only for a message that the program delivers itself. */
  readonly canLose?: boolean;
}

interface SteppedNode {
  readonly id: string;
  readonly name: string;
  readonly status: 'booting' | 'up' | 'paused' | 'down' | 'gone';
  readonly isCutOff: boolean;
  /** Whether it can crash and be cut off. */
  readonly canBreak: boolean;
  readonly state: NodeState | null;
}

export interface StepState {
  readonly nowMs: number;
  /** Whether the program has ended or failed. */
  readonly isOver: boolean;
  readonly pending: readonly PendingMessage[];
  readonly nodes: readonly SteppedNode[];
}

/** Printed at the start and after each action. */
export interface StepReport extends StepState {
  /** The trace that is being recorded. It is a folder without the extension until the run has ended. */
  readonly trace: string;
  /** Why the action was not done. */
  readonly problem?: string;
  /** One sentence, if the run has failed. */
  readonly failure?: string;
  /** Only in the last report: the file of the schedule, and why its verdict means less than it seems to. */
  readonly file?: string;
  readonly doubts?: readonly TranslatableText[];
  /** Only in the last report: set if the run has not failed and no message was held, so that it has no verdict. */
  readonly isUnchecked?: true;
}

export const noHeldMessage: TranslatableText = translatableText(
  'No message was held, so this run has no verdict. Messages of process.send and postMessage are delivered without a step.',
);
