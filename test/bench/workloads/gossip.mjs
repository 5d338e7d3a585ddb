// Twenty nodes in one thread pass on messages, and change their states. The argument is the number of messages.
import { channel } from 'node:diagnostics_channel';

const trace = channel('trace-concurrency');
const [count, nodes] = [Number(process.argv[2]), Array.from({ length: 20 }, (_, at) => `node ${at + 1}`)];
let seed = 1;
const random = (end) => {
  seed = (seed * 48271) % 2147483647;
  return seed % end;
};
const inFlight = [];
for (let id = 0; id < count || inFlight.length > 0; id++) {
  const from = random(20);
  const to = nodes[(from + 1 + random(19)) % 20];
  if (id < count) trace.publish({ node: nodes[from], send: id, to, name: id % 5000 === 0 ? 'join' : id % 2 === 0 ? 'gossip' : 'digest' });
  if (id < count) inFlight.push({ node: to, receive: id });
  if (inFlight.length > 10 || id >= count) trace.publish(inFlight.splice(random(inFlight.length), 1)[0]);
  if (id % 10 === 0) trace.publish({ node: nodes[from], state: { phase: id % 2000 < 10 ? 'suspect' : 'alive', version: id } });
}
