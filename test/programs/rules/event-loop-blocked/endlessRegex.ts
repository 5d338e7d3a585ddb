// A regular expression backtracks until the program is stopped.
function isValid(name: string): boolean {
  console.log('stop me');
  return /^(a+)+$/.test(name); // finds: event-loop-blocked: isValid had been blocking the event loop for … when the process was stopped…
}

setTimeout(() => isValid(`${'a'.repeat(60)}!`), 100);
