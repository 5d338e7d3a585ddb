// Five servers keep a counter while everything around them fails. Start it with `npm start`.

import { setTimeout as sleep } from 'node:timers/promises';
import { trace } from '../src/annotations.ts';
import { ClientError } from '../src/client.ts';
import { StoreHistory } from '../test/support/linearizabilityOfStore.ts';
import { SafetyMonitor } from '../test/support/monitor.ts';
import { Cluster } from './cluster.ts';
import { adaptPatience } from './patience.ts';
import { connect, count, healCluster, loseLeader, returnToCluster, splitCluster, startCounter } from './story.ts';

const clients = ['client 1', 'client 2', 'client 3'];
const sceneMs = 1000;
const violations: string[] = [];
const monitor = new SafetyMonitor();

function reportViolation(text: string): void {
  performance.mark(`violated: ${text}`);
  violations.push(text);
}

trace.publish({ node: 'clients' });
trace.publish({ title: 'Raft' });
trace.publish({ intended: 'closed-by-peer', reason: 'The story kills servers and cuts connections.' });
trace.publish({ intended: 'never-settled', reason: 'A leader that is cut off from the majority must not answer.' });
trace.publish({ intended: 'request-failed', reason: 'A server refuses a request while it knows no leader, and the client tries again.' });
trace.publish({ intended: 'continues-after-timeout', reason: 'A client repeats a slow request, and the cluster applies it only once.' });
const startMs = performance.now();
const cluster = await Cluster.start(['1', '2', '3', '4', '5'], (server, observation) => {
  const violation = monitor.observe(server, observation);
  if (violation !== null) reportViolation(`${violation.property} at server ${server}: ${violation.reason}`);
});
const scene = { cluster, history: new StoreHistory(), noteAnswer: adaptPatience(cluster, performance.now() - startMs) };

/** The clients give up after two minutes without an answer, whichever scene is playing. */
process.on('uncaughtException', function endEarly(error) {
  if (process.exitCode !== undefined) return;
  process.exitCode = 1;
  console.error(error instanceof ClientError ? `The example has stopped, because a client got no answer (${error.message}).` : error);
  void cluster.close().finally(() => process.exit());
});

const first = await cluster.elected(0);
console.log(`Five servers have started. Server ${first.id} is the leader of term ${first.term}.`);

await startCounter(scene);
const end = new AbortController();
const counting = Promise.all(clients.map((name) => count(scene, name, end.signal)));
await sleep(sceneMs);

const { lost, afterMs } = await loseLeader(scene);
console.log(
  `Server ${lost} has lost its power. After ${afterMs.toFixed()} ms, server ${cluster.leader.id} leads term ${cluster.leader.term}.`,
);
await sleep(sceneMs);

const caughtUpMs = await returnToCluster(scene, lost);
console.log(`Server ${lost} is back. It has everything that it missed after ${caughtUpMs.toFixed()} ms.`);

const { minority, isWritten } = await splitCluster(scene);
console.log(`Servers ${minority.join(' and ')} are cut off. Their leader ${isWritten ? 'has accepted' : "can't confirm"} a write.`);
console.log(`The other three have elected server ${cluster.leader.id} for term ${cluster.leader.term}, and continue.`);
await sleep(sceneMs);

const value = await healCluster(scene);
console.log(`The network is whole again. The write to the old leader is ${value === null ? 'gone' : 'there'}.`);
await sleep(sceneMs);

end.abort();
const results = await counting;
const client = connect(scene);
const total = results.reduce((sum, { increments }) => sum + increments, 0);
const longestMs = Math.max(...results.map((result) => result.longestMs));
console.log(`Three clients have counted to ${await client.get('counter')} with ${total} increments. One took ${longestMs.toFixed()} ms.`);
client.close();

const verdict = scene.history.check();
if (verdict.kind === 'violated') reportViolation(`Linearizability: ${JSON.stringify(verdict.operation)}`);
console.log(`${scene.history.operations.size} operations are ${verdict.kind}. Violations: ${violations.join(', ') || 'none'}.`);
await cluster.close();
