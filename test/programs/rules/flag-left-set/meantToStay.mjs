// A result and a state that only a failure takes back are meant to stay set. An error that skips the taking back is still found.
const request = async (answer) => answer;

let sessionId = null;
async function logIn(isGuest) {
  if (sessionId) return;
  sessionId = await request(7);
  if (isGuest) sessionId = null;
}

let isStarted = false;
async function start() {
  if (isStarted) return;
  isStarted = true;
  try {
    await request();
  } catch (error) {
    isStarted = false;
    throw error;
  }
}

let isJoined = false;
async function join() {
  if (isJoined) return;
  isJoined = true;
  if (!(await request(true))) {
    isJoined = false;
    return;
  }
  await request();
  return 'joined';
}

let isOpen = false;
async function open() {
  if (isOpen) return;
  isOpen = true; // finds: flag-left-set: isOpen was set here and never reset, because of an error at meantToStay.mjs:39. …
  if (!(await Promise.reject(new Error('refused')))) {
    isOpen = false;
    return;
  }
  await request();
}

let peerId = null;
async function register(isGuest) {
  if (peerId) return;
  const reply = await request({ id: 7 });
  peerId = reply.id;
  if (!isGuest) return;
  peerId = null;
}

for (let round = 0; round < 3; round++) await Promise.allSettled([logIn(false), start(), join(), open(), register(false)]);
// A flag that a return leaves set counts only after some time.
await new Promise((resolve) => setTimeout(resolve, 1100));
