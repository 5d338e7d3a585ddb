// --invariants ../../nodes/oneLeader.ts, which says that at most one node has the role of the leader
import { channel } from 'node:diagnostics_channel';

const trace = channel('trace-concurrency');

trace.publish({ node: 'a', state: { role: 'leader' } });
// It hands over before it has stepped down.
trace.publish({ node: 'a', send: 1, to: 'b', name: 'takeOver' });
trace.publish({ node: 'a', state: { role: 'follower' } });
trace.publish({ node: 'b', receive: 1 });
trace.publish({ node: 'b', state: { role: 'leader' } }); // finds: invariant-violated: oneLeader held in this run, but is violated in another order of the same events that the messages allow.
