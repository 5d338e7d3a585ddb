// The last timeout has work to do.
setTimeout(() => console.log('reminder'), 1000);
