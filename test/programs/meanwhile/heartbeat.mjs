// An interval uses the connection that a timer has just replaced.
let connection = { send() {} };

function reconnect() {
  connection = {};
}

setInterval(() => {
  connection.send('heartbeat');
}, 30);
setTimeout(reconnect, 100);
