// Starts V8's coverage through the inspector, as tap does, and prints the ranges of a file that loads afterwards.
(async () => {
  const { Session } = process.argv[2] === 'import' ? await import('node:inspector/promises') : require('inspector');
  const session = new Session();
  const post = (...args) =>
    process.argv[2] === 'import' ? session.post(...args) : require('node:util').promisify(session.post).apply(session, args);
  session.connect();
  await post('Profiler.enable');
  await post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  await import('../nodeBehavior/parts/covered.ts');
  const { result } = await post('Profiler.takePreciseCoverage');
  console.log(JSON.stringify(result.find(({ url }) => url.endsWith('/covered.ts')).functions));
})();
