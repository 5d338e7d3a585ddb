import { setTimeout as sleep } from 'node:timers/promises';

const delays = [400, 10];

async function charge(): Promise<void> {
  await sleep(delays.shift());
  console.log('charged');
}

function timeout(ms: number): Promise<never> {
  return new Promise((_resolve, reject) => setTimeout(() => reject(new Error('timeout')), ms));
}

for (let attempt = 0; attempt < 2; attempt++) {
  try {
    await Promise.race([charge(), timeout(50)]); // finds: continues-after-timeout: charge went on for … after its timeout had fired. It ran concurrently with its retry.
    break;
  } catch {}
}
