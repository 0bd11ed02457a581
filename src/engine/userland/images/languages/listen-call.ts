// Reads a server's address from the one call in its source that starts it.
import { isLoopbackList } from '../../net/bind-address'

interface ServerCall {
  /** Matches up to the first argument. */
  readonly pattern: RegExp
  /** The names of the positional arguments. */
  readonly order?: readonly string[]
  /** Matches the source of a framework that listens on localhost, unless it is given a host. */
  readonly framework?: RegExp
  /** That framework's default port. */
  readonly port?: string
}

const serverCalls: readonly ServerCall[] = [
  { pattern: /\.listen\((?!\s*\{)/g, order: ['port', 'host'] },
  { pattern: /\.listen\(\s*\{/g, framework: /\bfastify\b/i },
  { pattern: /\bapp\w*\.run\(/g, order: ['host', 'port'], framework: /Flask|_app\(/, port: '5000' },
  { pattern: /\buvicorn\.run\(/g, framework: /uvicorn/, port: '8000' },
  { pattern: /(Server|\.bind)\(\((?=['"])/g, order: ['host', 'port'] },
  { pattern: /\b(serve|socketio\.run|start_http_server|WebSocket\.?Server|ListenAndServeTLS)\(/g },
  { pattern: /(ListenAndServe|\.Run|\.Start|\.Listen)\((?!\))|http\.Server\{/g, order: ['Addr'] },
]
const assignment = /(?:^|[;{])[ \t]*(?:(?:const|let|var) +)?(\w+) *:?= *([^;\n}]+)/gm
const conversion = /^(?:int|parseInt|Number)\((.*?)(?:, *10)?\)$/
/** The groups are the variable's name in JavaScript, its name elsewhere, and its default. */
const variableRead =
  /^(?:process\.env\.(\w+)|os\.(?:[gG]etenv|environ\.get)\(['"](\w+)['"](?:, *(.+))?\))$/
const depthMax = 8

/** Returns a variable's value, or '' if it is unset. Undefined if a file may set it. */
type ReadVariable = (name: string) => string | undefined

/** The port is 0 unless the source has exactly one such call, whose port can be evaluated. */
export function listenAddressOf(code: string, readVariable: ReadVariable) {
  const [call, other] = serverCalls.flatMap((one) =>
    [...code.matchAll(one.pattern)].map((match) => ({ ...one, at: match.index + match[0].length })),
  )
  const args = call && !other ? argumentsAt(code, call.at) : []
  const hasDefaults = !other && call?.framework?.test(code) && !/^[*.]/m.test(args.join('\n'))
  const given = new Map(
    Object.entries(hasDefaults ? { host: '"localhost"', port: call?.port } : {}),
  )
  for (const [index, arg] of args.entries()) {
    const [, name = call?.order?.[index] ?? arg, value = arg] =
      /^(\w+) *[=:]\s*(.*)/s.exec(arg) ?? []
    given.set(name, value)
  }
  const read = (name: string) => evaluate(given.get(name) ?? '', { code, readVariable })
  const [host = read('host') ?? '', port = read('port')] = read('Addr')?.split(/:(?=\d*$)/) ?? []
  return { port: Number(port) || 0, isLoopbackOnly: isLoopbackList(host) }
}

/** Splits the text from `start` to the closing bracket at its outermost commas. */
function argumentsAt(code: string, start: number): string[] {
  const args = ['']
  for (let at = start, depth = 0; at < code.length; at++) {
    const char = code.charAt(at)
    depth += Number('([{'.includes(char)) - Number(')]}'.includes(char))
    if (depth < 0) break
    args.push(char === ',' && depth === 0 ? '' : args.pop() + char)
  }
  return args.map((arg) => arg.replace(/(#|\/\/) .*/g, '').trim()).filter((arg) => arg !== '')
}

/** Evaluates literals, variables with their defaults, and names that stand for those. */
function evaluate(
  text: string,
  scope: { readonly code: string; readonly readVariable: ReadVariable },
  depth = 0,
): string | undefined {
  if (depth > depthMax) return undefined
  const inner = (part: string) => evaluate(part.trim(), scope, depth + 1)
  const orElse = (value: string | undefined, other?: string) =>
    value === '' && other ? inner(other) : value
  const [, number, quoted] = /^(?:(\d+)|['"`]([^'"`${]*)['"`])$/.exec(text) ?? []
  if ((number ?? quoted) !== undefined) return number ?? quoted
  const [, converted] = conversion.exec(text) ?? []
  if (converted) return inner(converted)
  const [, inNode, variable = inNode, fallback] = variableRead.exec(text) ?? []
  if (variable) return orElse(scope.readVariable(variable), fallback)
  const [left = '', right] = text.split(/(?:\|\||\?\?| or )(.*)/)
  if (right) return orElse(inner(left), right)
  if (/^":" *\+/.test(text)) return `:${inner(text.slice(text.indexOf('+') + 1)) ?? ''}`
  const [first = '', second, third] = [...scope.code.matchAll(assignment)]
    .filter(([, name, value = '']) => name === text && !value.endsWith(','))
    .map(([, , value = '']) => value.replace(/ (#|\/\/).*/, '').trim())
  if (first === '' || third || /\} *= *process\.env/.test(scope.code)) return undefined
  // Go assigns a variable's default in a second statement.
  return !second || first.startsWith('os.Getenv') ? orElse(inner(first), second) : undefined
}
