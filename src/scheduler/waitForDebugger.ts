// Holds a thread until a debugger has attached.

/** Prints the address of the inspector and blocks until a debugger has attached. Does nothing if a debugger has opened the inspector. */
export function waitForDebugger(): void {
  const inspector = process.getBuiltinModule('node:inspector');
  if (inspector.url() === undefined) inspector.open(process.debugPort, '127.0.0.1', true);
}
