type Nodes = Record<string, { role: string }>;

export const oneLeader = (nodes: Nodes): boolean => Object.values(nodes).filter(({ role }) => role === 'leader').length <= 1;
