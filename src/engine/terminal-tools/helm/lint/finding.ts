export type Finding = readonly [severity: 'INFO' | 'WARNING' | 'ERROR', text: string]
