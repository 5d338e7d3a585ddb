// What an algorithm can do on its node, and what can happen to it. The same program runs simulated, on threads and on processes.

/** Messages, notes and saved values are copied, so they must be plain data. */
export interface Node<Message, Note> {
  /** From 0 to `size` − 1. */
  readonly id: number;
  readonly size: number;
  nowMs(): number;
  /** From 0 to 1. Follows from the seed. */
  random(): number;
  send(to: number, message: Message): void;
  /** Returns a function that cancels the timer. */
  after(delayMs: number, action: () => void): () => void;
  /** Adds a fact to the history, where the laws check it. */
  note(note: Note): void;
  /** Only what was saved survives a crash. */
  save(key: string, value: unknown): void;
  load<Value>(key: string): Value | undefined;
}

export type Receive<Message> = (message: Message, from: number) => void;

/** Runs when a node starts or restarts. Must not share state with other nodes. */
export type Program<Message, Note> = (node: Node<Message, Note>) => Receive<Message>;

export interface Network {
  readonly minDelayMs: number;
  readonly maxDelayMs: number;
  /** Probabilities for each message. */
  readonly loss?: number;
  readonly duplication?: number;
  /** Whether a message can overtake an earlier one between the same two nodes. */
  readonly reorders?: boolean;
}

/**
 * A crash erases memory and timers. A pause only delays the nodes, as a long garbage collection does.
 * A partition loses the messages between these nodes and all others. Without `untilMs`, a fault does not end.
 */
export interface Fault {
  readonly kind: 'crash' | 'pause' | 'partition';
  readonly nodes: readonly number[];
  readonly fromMs: number;
  readonly untilMs?: number;
}

export interface Scenario<Message, Note> {
  readonly seed: number;
  /** One for each node. */
  readonly names: readonly string[];
  readonly program: Program<Message, Note>;
  readonly network: Network;
  readonly faults: readonly Fault[];
  /** A simulation ends earlier if nothing remains to be done. */
  readonly untilMs: number;
  /** The text of the mark in the diagram, or undefined for no mark. */
  describe(note: Note): string | undefined;
  /** What the band of the node shows from this note on, or undefined for no change. At first, it is "running". */
  statusAfter?(note: Note, node: number): string | undefined;
  /** The name of a message. Default: its `kind`, or the message itself. */
  label?(message: Message, from: number): string;
}

/** A send and its receives have the same `id`. */
export type Happening<Message, Note> =
  | { readonly kind: 'start' }
  | { readonly kind: 'crash' }
  | { readonly kind: 'timer'; readonly id: string }
  | { readonly kind: 'send'; readonly id: string; readonly to: number; readonly message: Message }
  | { readonly kind: 'receive'; readonly id: string; readonly from: number; readonly message: Message }
  | { readonly kind: 'note'; readonly note: Note };

export type Event<Message, Note> = Happening<Message, Note> & { readonly node: number; readonly atMs: number };

/** In the order of time. */
export type History<Message, Note> = readonly Event<Message, Note>[];

export function notesOf<Note>(history: History<unknown, Note>): (Note & { node: number; atMs: number })[] {
  return history.flatMap((event) => (event.kind === 'note' ? [{ ...event.note, node: event.node, atMs: event.atMs }] : []));
}

/** Functions can't be sent to another thread or process, so each calls the default export of the module with these arguments. */
export interface ScenarioSource {
  readonly moduleUrl: string;
  readonly args: readonly unknown[];
}

export async function loadScenario<Message, Note>({ moduleUrl, args }: ScenarioSource): Promise<Scenario<Message, Note>> {
  return (await import(moduleUrl)).default(...args);
}
