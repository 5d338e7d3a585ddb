// Checks the trace of the agreement lab: in the Bully story, the highest live node wins, and all others learn it from its messages.

import { lostMessages, readDiagram, requireSame } from './nodes.ts';
import { type EventLine, happensBefore, require } from './trace.ts';

/** Takes the parsed NDJSON export of the traced example. Throws an Error that names the first property that does not hold. */
export function check(lines: readonly object[]): void {
  const diagram = readDiagram(lines);
  const marks = (text: string): readonly EventLine[] => diagram.marks.filter(({ name }) => name === text);
  const [restart] = marks('up');
  require(restart !== undefined && restart.thread === marks('down')[0]?.thread, 'one node crashes and restarts');

  const calls = marks('calls an election').filter(({ thread }) => thread !== restart.thread);
  const firstCall = findCause(calls);
  require(calls.length === 3 && firstCall !== undefined, 'one node draws the two other live nodes into the election');

  const [interim, final] = [marks('elects P2'), marks('elects P3')];
  const victory = findCause(interim);
  require(countThreads(interim) === 3 && victory !== undefined, 'all three live nodes learn the result from the winner');
  require(happensBefore(firstCall, victory), 'the call happens before the victory');
  require(findCause(interim.filter((mark) => mark !== victory)) === undefined, 'the followers learn the result concurrently');
  require(countThreads(final) === 4 && findCause(final)?.thread === restart.thread, 'the restarted node takes over');
  const allSwitch = interim.every((old) => final.some(({ thread, seq }) => thread === old.thread && seq > old.seq));
  require(allSwitch, 'all nodes follow the highest one in the end');

  const count = diagram.messages.filter(({ from }) => from !== 'P3').length;
  require(count === 11, `the first election needs n² − n − 1 = 11 messages (found ${count})`);
  requireSame([...new Set(diagram.messages.map(({ name }) => name))].join(), 'ELECTION,OK,COORDINATOR', 'messages have their names');
  requireSame(lostMessages(diagram), 'P0 → P3: ELECTION, P2 → P3: ELECTION, P1 → P3: ELECTION', 'the challenges to P3 are lost');
  requireSame(diagram.bandOf('P2'), 'running, candidate, leader, follows P3', 'P2 leads for a while');
}

/** The event that happens before all the others. */
function findCause(events: readonly EventLine[]): EventLine | undefined {
  return events.find((first) => events.every((second) => first === second || happensBefore(first, second)));
}

function countThreads(events: readonly EventLine[]): number {
  return new Set(events.map(({ thread }) => thread)).size;
}
