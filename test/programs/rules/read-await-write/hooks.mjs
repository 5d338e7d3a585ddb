// Hooks without `next` keep data of a request in the module. A route may change a setting for all requests.
import { setImmediate as pause } from 'node:timers/promises';

const steps = [];
const app = { addHook: (_, step) => steps.push(step), put: (_, step) => steps.push(step) };
let currentUser;
let tenant;
let activeTheme;

app.addHook('preHandler', async (request) => {
  currentUser = request.id; // finds: read-await-write: A call set currentUser…
});
function authenticate(request) {
  tenant = request.id; // finds: read-await-write: A call set tenant…
}
app.addHook('onRequest', authenticate);
app.put('/theme', (request) => {
  activeTheme = request.id;
});

async function render() {
  await pause();
  console.log(currentUser);
  console.log(tenant);
  console.log(activeTheme);
}

function serve(id) {
  for (const step of steps) step({ id });
  return render();
}
await Promise.all([1, 2].map(serve));
