// A promise is destructured, and so is the result of a function that only starts work.
const query = async () => ({ rows: [1] });
class Job {
  async run() {}
}
const queue = { run: () => ({ id: 1, done: new Job().run() }) };

async function main() {
  const { rows } = query(); // finds: not-awaited: query() is not awaited: its promise is used instead of its result.
  const { id } = queue.run();
  console.log(rows, id);
}

main();
