export function cycleErrors(graph: Map<string, string[]>, known: Record<string, number>): string[]
