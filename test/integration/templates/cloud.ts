// Checks the trace of the cloud lab: the backup takes over, the write of the old primary is fenced, and no update is lost.

import { lostMessages, readDiagram, readNarration, requireSame } from './nodes.ts';
import { type EventLine, happensBefore, require } from './trace.ts';

/** Only messages can order these marks, where they are on different threads. */
const story = [
  'grants epoch 1',
  'primary of epoch 1',
  'grants epoch 2',
  'primary of epoch 2',
  'stores 2, epoch 2',
  'fences epoch 1',
  'steps down',
];

/** Takes the parsed NDJSON export of the traced example. Throws an Error that names the first property that does not hold. */
export function check(lines: readonly object[]): void {
  const diagram = readDiagram(lines);
  const { marks, messages } = diagram;
  const steps = story.map((name) => markOf(marks, name));
  for (const [index, step] of steps.slice(1).entries()) {
    require(happensBefore(steps[index], step), `"${story[index]}" happens before "${step.name}"`);
  }
  const [oldPrimary, newPrimary] = [markOf(marks, 'primary of epoch 1'), markOf(marks, 'primary of epoch 2')];
  require(oldPrimary.thread !== newPrimary.thread, 'another replica takes over');
  require(markOf(marks, 'steps down').thread === oldPrimary.thread, 'the old primary steps down');
  const spans = (lines as readonly { type: string; name: string; thread: string }[]).filter(({ type }) => type === 'span');
  require(spans.find(({ name }) => name === 'paused')?.thread === oldPrimary.thread, 'the old primary is paused');
  requireSame(diagram.bandOf('Replica A'), 'running, primary, paused, primary, backup', 'A resumes as a primary');
  requireSame(diagram.bandOf('Storage'), 'running, count 1, count 2, count 3', 'the count only grows');
  requireSame(lostMessages(diagram), '', 'a pause loses no message');
  const grant = messages.find(({ name, to }) => name === 'granted' && to === 'Replica B')?.send;
  const requests = messages.filter(
    ({ name, from, send }) => name === 'acquire' && from === 'Replica B' && send && grant && happensBefore(send, grant),
  );
  require(requests.length === 4, 'the fourth request of B is granted');
  const told = readNarration(lines).filter((sentence) => !/paus|returns the count/.test(sentence));
  require(told.length === marks.length && marks.every(({ node }, index) => told[index].startsWith(node)), 'marks follow the narration');
  const lateWrite = markOf(marks, 'sends 2, epoch 1');
  require(!happensBefore(newPrimary, lateWrite), 'the old primary writes without knowing of the new one');
  require(happensBefore(lateWrite, markOf(marks, 'fences epoch 1')), 'the late write is fenced');
  const writes = marks.filter(({ name }) => name.startsWith('stores ')).sort((a, b) => a.seq - b.seq);
  for (const [index, write] of writes.entries()) {
    require(write.name.startsWith(`stores ${index + 1},`), `no update is lost (write ${index + 1} is "${write.name}")`);
    require(write.name.endsWith('epoch 2') || happensBefore(write, newPrimary), 'there are never two unfenced primaries');
  }
}

function markOf(marks: readonly EventLine[], text: string): EventLine {
  const found = marks.filter(({ name }) => name === text);
  require(found.length === 1, `"${text}" happens once (found ${found.length})`);
  return found[0];
}
