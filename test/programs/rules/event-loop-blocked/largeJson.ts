// V8 can't be interrupted while it parses JSON.
const text = `[${'{"id":1.5,"tags":["a"]},'.repeat(700_000)}0]`;

function load(): void {
  const rows = JSON.parse(text); // finds: event-loop-blocked: load blocked the event loop for …
  console.log(rows.length);
  setTimeout(() => {}, 1);
}

setTimeout(load, 100);
