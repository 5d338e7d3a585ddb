// A loop without an end.
function search() {
  for (let at = 0; ; at = (at + 1) % 1000);
}
setTimeout(search, 20);
