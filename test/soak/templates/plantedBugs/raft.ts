// Classic bugs of a Raft server. Each replaces the only occurrence of `from` in a file of the template.

export const bugs = [
  // The safety rules of Figure 2 of the paper.
  { name: 'votes twice in a term', file: 'src/core/election.ts', from: 'isPreVote || votedFor === null || votedFor === from', to: 'true' },
  {
    name: 'votes for a log with an older last term',
    file: 'src/core/election.ts',
    from: 'lastLogTerm > log.lastTerm ||',
    to: 'lastLogTerm !== log.lastTerm ||',
  },
  { name: 'votes for a shorter log', file: 'src/core/election.ts', from: ' && lastLogIndex >= log.lastIndex', to: '' },
  {
    name: 'forgets its vote for itself',
    file: 'src/core/election.ts',
    from: 'node.currentTerm + 1, node.options.id)',
    to: 'node.currentTerm + 1, null)',
  },
  { name: 'counts a refusal as a vote', file: 'src/core/election.ts', from: ' || !message.voteGranted', to: '' },
  {
    name: 'counts a vote of an earlier term',
    file: 'src/core/step.ts',
    from: 'message.term === node.currentTerm ? handleRequestVoteReply',
    to: 'true ? handleRequestVoteReply',
  },
  {
    name: 'takes a minority for a majority',
    file: 'src/core/state.ts',
    from: '[Math.floor(values.length / 2)]',
    to: '[Math.max(0, Math.floor(values.length / 2) - 1)]',
  },
  {
    name: 'votes for a candidate of an earlier term',
    file: 'src/core/step.ts',
    from: 'if (message.term < node.currentTerm)',
    to: "if (message.term < node.currentTerm && message.kind !== 'requestVote')",
  },
  {
    name: 'follows a leader of an earlier term',
    file: 'src/core/step.ts',
    from: 'if (message.term < node.currentTerm)',
    to: "if (message.term < node.currentTerm && message.kind === 'requestVote')",
  },
  {
    name: 'stays the leader in a newer term',
    file: 'src/core/election.ts',
    from: 'node.leaderId = null;\n  becomeFollower(node);',
    to: "node.leaderId = null;\n  if (node.role.kind !== 'leader') becomeFollower(node);",
  },
  {
    name: 'appends after an entry of another term',
    file: 'src/core/replication.ts',
    from: '!log.contains(prevLogIndex, prevLogTerm)',
    to: 'prevLogIndex > log.lastIndex',
  },
  { name: 'keeps a conflicting entry', file: 'src/core/replication.ts', from: '!log.contains(index, term)', to: 'index > log.lastIndex' },
  {
    name: 'lets a late message shorten its log',
    file: 'src/core/replication.ts',
    from: '!log.contains(index, term)',
    to: 'index > node.commitIndex',
  },
  {
    name: 'commits entries that the leader has not sent',
    file: 'src/core/replication.ts',
    from: 'Math.min(leaderCommit, matchIndex)',
    to: 'Math.min(leaderCommit, log.lastIndex)',
  },
  {
    name: 'counts an acknowledgment of an earlier term',
    file: 'src/core/step.ts',
    from: "=== 'leader' && message.term === node.currentTerm",
    to: "=== 'leader'",
  },
  {
    name: 'commits without a majority',
    file: 'src/core/commit.ts',
    from: 'leader.progress.get(id)!',
    to: 'leader.progress.get(node.options.id)!',
  },
  {
    name: 'commits an entry of an earlier term by counting',
    file: 'src/core/commit.ts',
    from: 'if (node.log.termAt(index) === node.currentTerm) ',
    to: '',
  },
  // The writes that must precede a reply.
  { name: 'does not save its vote', file: 'src/core/election.ts', from: 'votedFor: candidate }', to: 'votedFor: null }' },
  {
    name: 'does not save a new term',
    file: 'src/core/election.ts',
    from: 'node.output.write.push(',
    to: 'if (candidate !== null) node.output.write.push(',
  },
  { name: 'grants a vote before it is saved', file: 'src/core/election.ts', from: 'sendAfterWrite(node, from,', to: 'send(node, from,' },
  {
    name: 'counts its own vote before it is saved',
    file: 'src/core/election.ts',
    from: 'node.options.id) sendAfterWrite(',
    to: 'node.options.id) send(',
  },
  { name: 'asks for votes before its term is saved', file: 'src/core/election.ts', from: 'else sendAfterWrite(', to: 'else send(' },
  {
    name: 'acknowledges entries before they are saved',
    file: 'src/core/replication.ts',
    from: 'sendAfterWrite(node, from,',
    to: 'send(node, from,',
  },
  {
    name: 'counts its own entries before they are saved',
    file: 'src/core/replication.ts',
    from: 'sendAfterWrite(node, options.id,',
    to: 'send(node, options.id,',
  },
  { name: 'acknowledges a snapshot before it is saved', file: 'src/core/snapshots.ts', from: '}\n  sendAfterWrite(', to: '}\n  send(' },
  {
    name: 'acknowledges a repeated snapshot before it is saved',
    file: 'src/core/snapshots.ts',
    from: 'return sendAfterWrite(',
    to: 'return send(',
  },
  {
    name: 'does not synchronize its log file',
    file: 'src/storage/logFile.ts',
    from: 'await file.sync();\n  return true;',
    to: 'return true;',
  },
  // What clients see.
  { name: 'answers a read without a majority', file: 'src/core/reads.ts', from: 'if (round <= confirmedRound) ', to: '' },
];
