// A top-level await of a promise that never settles.
await new Promise(() => {}); // finds: exited-early: …while top-level code was waiting for a promise that never settled.
