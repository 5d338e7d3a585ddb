// An unreferenced timer does not keep the program running.
async function save(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, 60_000).unref()); // finds: exited-early: …while save was waiting for an unreferenced timer.
  console.log('saved');
}

await save();
