// Finds the routes of a server's source whose handler returns one literal.

/** Matches a GET route. The groups are its path, and the name of a handler that is defined elsewhere. */
const routePattern =
  /\b(?:(?:app|express\(\))\.(?:get|route)|HandleFunc|\b(?:r|router|e)\.GET)\(\s*['"](?:GET )?(\/[^'"]*)['"](?:, *(\w+)\)|(?![^\n]*methods *=(?![^\n]*GET)))|\bcreateServer\((\w+(?=\)))?|\bdef do_GET\b/g
/** Matches every way to respond, up to the first argument that can be a response. */
const sendPattern =
  /\breturn +(?!res\b|c\.)(?:jsonify\()?|\.(?:end|send\w*(?<!_response|_header)|json|render|redirect)\(|\.[wW]rite\((?:\[\]byte\(|b(?=['"]))?|(?:Fprint\w*|WriteString|\.String|\.JSON|Error)\((?!os\.)[\w.]+,/g
/** Matches a handler that responds with a file, a template or a status other than 200. */
const otherResponse = /\.(sendFile|render|redirect|Error)\(|[(=,] *[345]\d\d\b/
const tokenPattern =
  /f?(?:"""[\s\S]*?"""|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')|`[^`]*`|[\w.]+(?:\(\))?|[^ \t\r]/g
const hostName = /^(os\.|socket\.|process\.env\.)?(get)?host_?name(\(\))?$/i

/** Returns the responses by path. A server without routes has its response under `*`. */
export function literalRoutesOf(code: string, hostname: string): ReadonlyMap<string, string> {
  const routes = new Map<string, string>()
  for (const route of code.matchAll(routePattern)) {
    const [, path = '*', routeHandler, name = routeHandler] = route
    const isDecorator = code[route.index - 1] === '@'
    const starts = name ? [`func ${name}(`, `function ${name}(`, `const ${name} =`] : []
    const start = name
      ? Math.max(...starts.map((text) => code.indexOf(text)))
      : code.indexOf(isDecorator ? 'def ' : '', route.index)
    const body = start < 0 ? '' : blockAt(code, start)
    const [send, other] = body.matchAll(sendPattern)
    if (!send || other || otherResponse.test(body)) continue
    const text = literalAt(code.slice(start + send.index + send[0].length), hostname, isDecorator)
    if (text !== undefined) routes.set(path, send[0].startsWith('Fprintln') ? `${text}\n` : text)
  }
  return routes
}

/** Returns the rest of the line at `start`, with the lines that are indented below it. */
export function blockAt(code: string, start: number): string {
  const indent = code.slice(code.lastIndexOf('\n', start) + 1).search(/\S/)
  const lines = code.slice(start).split('\n')
  const end = lines.findIndex((line, at) => at > 0 && line.slice(0, indent + 1).trim() !== '')
  return lines.slice(0, end < 0 ? undefined : end).join('\n')
}

/** Evaluates the expression at the start of `code`. Undefined if it has a value other than the host name. */
function literalAt(code: string, hostname: string, endsWithLine: boolean): string | undefined {
  const object = /^(?:\{([^{}]*)\}|(\w+=[^()]*)\))/.exec(code)
  if (object) return objectAsJson(object[1] ?? object[2] ?? '', hostname)
  let text: string | undefined
  for (const [token] of code.matchAll(tokenPattern)) {
    if (token === ')' || (endsWithLine && (token === '\n' || token === ','))) break
    if (/^[+,\n]$/.test(token)) continue
    const part = hostName.test(token) ? hostname : stringOf(token, hostname)
    if (part === undefined) return undefined
    text = text && /%[sv]/.test(text) ? text.replace(/%[sv]/, part) : (text ?? '') + part
  }
  return text
}

function stringOf(token: string, hostname: string): string | undefined {
  const [, prefix, quote, content] = /^(f?)("""|["'`])(.*)\2$/s.exec(token) ?? []
  if (content === undefined) return undefined
  const parts = prefix || quote === '`' ? content.split(/\$?\{([^{}]*)\}/) : [content]
  if (parts.some((part, at) => at % 2 === 1 && !hostName.test(part))) return undefined
  const text = parts.map((part, at) => (at % 2 === 1 ? hostname : part)).join('')
  return text.replace(/\\(.)/g, (_, char: string) => ({ n: '\n', t: '\t' })[char] ?? char)
}

/** Converts `'hello': 'world'`, `hello: "world"` or `hello='world'`. Undefined if a value is no literal. */
function objectAsJson(fields: string, hostname: string): string | undefined {
  const json = fields
    .replace(/,\s*$/, '')
    .replace(/(^|,)\s*(\w+)\s*[:=]/g, '$1"$2":')
    .replace(tokenPattern, (token) => {
      const text = hostName.test(token) ? hostname : stringOf(token, hostname)
      return text === undefined ? token : JSON.stringify(text)
    })
  try {
    return JSON.stringify(JSON.parse(`{${json}}`))
  } catch {
    return undefined
  }
}
