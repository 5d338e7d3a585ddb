// In which order are these lines printed? Guess, and then go through the steps with ← and →.

async function brew(drink: string): Promise<void> {
  console.log('boil', drink);
  await Promise.resolve();
  console.log('pour', drink);
}

setTimeout(() => console.log('timer'), 0);
queueMicrotask(() => console.log('microtask'));
const drinks = [brew('tea'), brew('cocoa')];
console.log('waiting');
await Promise.all(drinks);
console.log('served');
