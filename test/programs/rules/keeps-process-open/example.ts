// The work wins the race, but its timeout is never cleared.
function timeout(ms: number): Promise<never> {
  return new Promise((_, reject) => {
    setTimeout(() => reject(new Error('too slow')), ms); // finds: keeps-process-open: A timeout kept the process open for … after its other work was done.
  });
}

console.log(await Promise.race([Promise.resolve('done'), timeout(2000)]));
