// Turns a history into sentences: one for each step of a node.

import type { Event } from './runtime/node.ts';
import { describeCrashOrRestart, describeFaults } from './runtime/sentences.ts';
import { type AnyMessage, label, type Run, type Trial } from './trial.ts';

const list = new Intl.ListFormat('en-GB');

export function narrationOf(trial: Trial, history: Run): string[] {
  const delivered = new Set(history.filter((event) => event.kind === 'receive').map(({ id }) => id));
  const steps = splitIntoSteps(history).flatMap((step) => {
    const clauses = [...step.flatMap((event) => describeEvent(trial, event) ?? []), ...describeSends(trial, step, delivered)];
    return clauses.length === 0 ? [] : { atMs: step[0].atMs, text: `${trial.names[step[0].node]} ${list.format(clauses)}` };
  });
  const faults = describeFaults(trial).flatMap(({ kind, node, atMs, text }) =>
    kind === 'crash' ? [] : { atMs, text: `${trial.names[node]} ${text}` },
  );
  return [...faults, ...steps].sort((a, b) => a.atMs - b.atMs).map(({ atMs, text }) => `${atMs.toFixed().padStart(4)} ms  ${text}.`);
}

/** A step is an input, followed by the notes and sends that it causes. */
function splitIntoSteps(history: Run): Run[] {
  const starts = history.flatMap(({ kind }, index) => (kind === 'send' || kind === 'note' ? [] : index));
  return starts.map((start, index) => history.slice(start, starts[index + 1]));
}

function describeEvent(trial: Trial, event: Event<AnyMessage, unknown>): string | undefined {
  if (event.kind === 'note') return trial.describe(event.note);
  if (event.kind === 'receive')
    return `receives ${format(event.message)} from ${event.from === event.node ? 'itself' : trial.names[event.from]}`;
  return describeCrashOrRestart(event);
}

function describeSends({ names }: Trial, step: Run, delivered: ReadonlySet<string>): string[] {
  const sends = step.filter((event) => event.kind === 'send');
  return [...Map.groupBy(sends, ({ message }) => format(message))].map(([message, copies]) => {
    const receivers = copies.map(({ node, to, id }) => `${to === node ? 'itself' : names[to]}${delivered.has(id) ? '' : ' (lost)'}`);
    return `sends ${message} to ${receivers.join(', ')}`;
  });
}

function format({ kind, ...fields }: AnyMessage): string {
  const details = JSON.stringify(fields).slice(1, -1).replaceAll('"', '').replaceAll(':', ' ').replaceAll(',', ', ');
  return label({ kind }) + (details && `(${details})`);
}
