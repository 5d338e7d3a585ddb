// One function announces its success too early, and another queries before it is connected.
import { setTimeout as sleep } from 'node:timers/promises';

let isConnected = false;
const resize = (image: string) => sleep(2, image);

async function connect() {
  isConnected = await sleep(2, true);
}

async function resizeAll(images: string[]) {
  images.map((image) => resize(image)); // finds: not-awaited: resize() is not awaited: resizeAll continued…
  console.log('done');
}

async function query() {
  connect(); // finds: not-awaited: connect() is not awaited: query continued…
  if (!isConnected) throw new Error('not connected');
}

await Promise.allSettled([resizeAll(['a.png']), query()]);
