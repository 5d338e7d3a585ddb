// Checks the trace of the messages lab: subscribers get their topics once and in order, also across a crash.

import { lostMessages, readDiagram, readNarration, requireSame } from './nodes.ts';
import { type EventLine, happensBefore, require } from './trace.ts';

/** Takes the parsed NDJSON export of the traced example. Throws an Error that names the first property that does not hold. */
export function check(lines: readonly object[]): void {
  const diagram = readDiagram(lines);
  const { marks, messages } = diagram;
  const [shipping, billing] = ['shipping', 'billing'].map((name) => marks.filter(({ node }) => node === name));
  require(numbersOf(billing, 'order') === '1,2,3' && numbersOf(billing, 'refund') === '1,2,3', 'billing gets both topics in order');
  require(numbersOf(shipping, 'order') === '1,2,3', 'shipping gets each order once and in order');
  require(numbersOf(shipping, 'refund') === '', 'shipping gets only its topic');
  for (const delivery of marks.filter(({ name }) => name.startsWith('gets '))) {
    const publication = findMark(marks, delivery.name.replace('gets', 'publishes'));
    require(happensBefore(publication, delivery), `"${publication.name}" happens before its delivery`);
  }
  const [restart, caughtUp] = [findMark(shipping, 'up'), findMark(shipping, 'gets order 2')];
  requireSame(lostMessages(diagram), 'broker → shipping: order 2, broker → shipping: order 2', 'the broker tries twice in vain');
  require(messages.every(({ send, receive }) => receive || (send && happensBefore(send, caughtUp))), 'the broker repeats a lost message');
  require(happensBefore(restart, caughtUp), 'shipping catches up after its restart');
  require(!happensBefore(restart, findMark(billing, 'gets order 3')), 'billing does not wait for shipping');
  const verbs: Readonly<Record<string, string>> = { down: 'crashes', up: 'restarts' };
  const told = readNarration(lines).filter((sentence) => !sentence.includes('never reaches'));
  requireSame(marks.map(({ node, name }) => `${node} ${verbs[name] ?? name}.`).join(' '), told.join(' '), 'the marks are the narration');
}

function findMark(marks: readonly EventLine[], text: string): EventLine {
  const found = marks.find(({ name }) => name === text);
  require(found !== undefined, `there is a mark "${text}"`);
  return found;
}

function numbersOf(marks: readonly EventLine[], topic: string): string {
  const prefix = `gets ${topic} `;
  return marks.flatMap(({ name }) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : [])).join();
}
