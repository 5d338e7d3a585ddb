// Preload script for a program with `register`. It notes the pid of the helper, which outlives the program.
require('node:diagnostics_channel').subscribe('child_process', ({ process: child }) => {
  child.once('spawn', () => {
    const isHelper = child.spawnargs.some((argument) => argument.endsWith('helperMain.cjs'));
    if (isHelper) require('node:fs').writeFileSync(`${process.env.OUTPUT}/helper.pid`, String(child.pid));
  });
});
