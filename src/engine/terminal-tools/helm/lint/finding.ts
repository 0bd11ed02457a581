export type LintFinding = readonly [severity: 'INFO' | 'WARNING' | 'ERROR', text: string]
