// The program leaves a request pending on purpose.
let requests = 0;
const mutex = {
  async acquire(): Promise<void> {
    if (requests++ > 0) await new Promise(() => {});
  },
};

await Promise.race(['a', 'b'].map((name) => mutex.acquire().then(() => console.log(name))));
