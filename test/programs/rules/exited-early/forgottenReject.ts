// One of several promises is not settled on its error path.
function read(name: string): Promise<string> {
  return new Promise((resolve) => name !== '' && resolve(name));
}

async function load(name: string): Promise<void> {
  await read(name).then(console.log); // finds: exited-early: …while load was waiting for the promise created at forgottenReject.ts:3.
}

await Promise.all(['a', ''].map(load));
