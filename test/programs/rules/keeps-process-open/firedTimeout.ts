// The timeout has fired, and code without a file never returns. Nothing is known about that code, but the timeout is not to blame.
setTimeout(() => {
  console.log('stop me');
  process.nextTick(new Function('for (;;);'));
}, 200);
