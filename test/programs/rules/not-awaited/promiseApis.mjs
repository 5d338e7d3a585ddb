// No finding: functions that only look as if they took callbacks or returned promises.
import { setTimeout } from 'node:timers/promises';

const exec = (command) => Promise.resolve(command);
const send = async (id) => await setTimeout(1, id);
function announce(id) {
  void send(id);
  return { id };
}

async function main() {
  await exec('build');
  await setTimeout(1, 'value');
  const sent = [1, 2].map((id) => send(id));
  for await (const id of sent) console.log(id);
  const { id, missing } = announce(1);
  [id, missing].forEach(announce);
  console.log('done');
}

await main();
