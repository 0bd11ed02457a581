import type { RegisterInput, RegisterOperation, RegisterOutput, RegisterValue } from './register'

const linePattern =
  /^INFO\s+jepsen\.util - (\d+)\s+:(invoke|ok|fail|info)\s+:(read|write|cas)\s+(.+)$/

/**
 * Parses the history of one register from the log of Jepsen's etcd test, like `parseJepsenLog` in
 * Porcupine's tests. Each line is `INFO jepsen.util - PROCESS :invoke|:ok|:fail|:info
 * :read|:write|:cas VALUE`, and other lines are skipped. A write or compare-and-swap that ends in
 * `:info` timed out. A failed read or write had no effect.
 */
export function parseJepsenLog(text: string): RegisterOperation[] {
  const operations: RegisterOperation[] = []
  const pendingCalls = new Map<string, { input: RegisterInput; call: number }>()
  const finish = (process: string, end: number, output: RegisterOutput) => {
    const pending = pendingCalls.get(process)
    if (!pending) throw new Error(`line ${end}: process ${process} has no pending call`)
    pendingCalls.delete(process)
    if (pending.input.type === 'read' && output.type !== 'ok') return
    const isOutcomeKnown = output.type !== 'unknown'
    operations.push({ ...pending, end: isOutcomeKnown ? end : Number.POSITIVE_INFINITY, output })
  }
  for (const [index, row] of text.split('\n').entries()) {
    const match = linePattern.exec(row.trim())
    if (!match) continue
    const [, process, type, operationType, value] = match as unknown as [
      string,
      string,
      string,
      string,
      string,
    ]
    const lineNumber = index + 1
    if (type === 'invoke')
      pendingCalls.set(process, { input: parseInput(operationType, value), call: lineNumber })
    else if (type === 'ok') {
      const read = operationType === 'read' ? { value: parseRegisterValue(value) } : {}
      finish(process, lineNumber, { type: 'ok', ...read })
    } else if (type === 'info') finish(process, lineNumber, { type: 'unknown' })
    else if (operationType === 'cas') finish(process, lineNumber, { type: 'refused' })
    else pendingCalls.delete(process)
  }
  for (const process of [...pendingCalls.keys()]) {
    finish(process, Number.POSITIVE_INFINITY, { type: 'unknown' })
  }
  return operations
}

function parseInput(operationType: string, value: string): RegisterInput {
  if (operationType === 'read') return { key: '', type: 'read' }
  if (operationType === 'write') return { key: '', type: 'write', value: parseRegisterValue(value) }
  const pair = /^\[(\S+)\s+(\S+)\]$/.exec(value)
  if (!pair) throw new Error(`not a pair: ${value}`)
  const [expected, next] = [
    parseRegisterValue(pair[1] as string),
    parseRegisterValue(pair[2] as string),
  ]
  return { key: '', type: 'cas', expected, value: next }
}

function parseRegisterValue(text: string): RegisterValue {
  return text === 'nil' ? null : Number(text)
}
