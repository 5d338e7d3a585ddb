// The same mistakes in English and in Spanish. A function that starts its own next round makes none.
import { setTimeout as siesta, setTimeout as sleep } from 'node:timers/promises';

const save = async (id) => await sleep(2, id);
const guardar = async (id) => await sleep(2, id);
async function anotar(id) {
  try {
    await sleep(2, id);
  } catch {}
}
const guardarFila = async (id) => await sleep(2, id);

async function order() {
  save(1); // finds: not-awaited: save() is not awaited: order continued…
  guardar(1); // finds: not-awaited: guardar() is not awaited: order continued…
  guardarFila(1); // finds: not-awaited: guardarFila() is not awaited: order continued…
  anotar(1); // finds: not-awaited: anotar() is not awaited: order continued…
  console.log('done');
}

async function ronda(left) {
  await sleep(1);
  if (left > 0) ronda(left - 1);
}

await order();
await ronda(2);
siesta(1); // finds: not-awaited: siesta() is not awaited, so … did not pause.
