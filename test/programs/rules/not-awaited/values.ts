// Promises are used instead of their results.
const isAdmin = async (name: string) => name === 'ada';
const findUser = async (name: string) => ({ name });

function authorize(name: string) {
  if (!isAdmin(name)) throw new Error('forbidden'); // finds: not-awaited: isAdmin() is not awaited: its promise is used instead of its result.
}

authorize('eve');
const user = findUser('eve'); // finds: not-awaited: findUser() is not awaited: its promise is used…
console.log(JSON.stringify({ user }));
console.log(['ada', 'eve'].filter(async (name) => await isAdmin(name))); // finds: not-awaited: filter(async …) does not await its callback…
