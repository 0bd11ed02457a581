import { library } from './library'
import { natives } from './natives'
import { patternVariables } from './patterns'
import { JqCompileError, type Node } from './syntax'

/** The jq builtins that the interpreter implements itself, as `name/arity`. */
const interpreterBuiltins = new Set(
  'empty/0 path/1 getpath/1 range/2 input/0 debug/0 stderr/0 halt/0 halt_error/1 input_filename/0 input_line_number/0 now/0'.split(
    ' ',
  ),
)

/** Returns a compile error for each use of an undefined variable, function or label in a filter. */
export function findUndefinedNames(node: Node, variables: Iterable<string>): JqCompileError[] {
  const errors: JqCompileError[] = []
  const stack: (readonly [Node, ReadonlySet<string>])[] = []
  const enqueue = (part: Node, names: ReadonlySet<string>) => void stack.push([part, names])
  const examine = (part: Node, names: ReadonlySet<string>): void => {
    const withNames = (...added: readonly string[]) => new Set([...names, ...added])
    const requireName = (
      name: string,
      displayName: string,
      { line, column }: { line: number; column: number },
    ) => {
      if (!names.has(name))
        errors.push(new JqCompileError(`${displayName} is not defined`, line, column))
    }
    switch (part.is) {
      case 'variable':
        requireName(`$${part.name}`, `$${part.name}`, part.token)
        return
      case 'break':
        requireName(`*${part.name}`, `$*label-${part.name}`, part.token)
        return
      case 'label':
        enqueue(part.body, withNames(`*${part.name}`))
        return
      case 'define': {
        const { name, parameters, body } = part.definition
        const signature = `${name}/${parameters.length}`
        enqueue(body, withNames(signature, ...parameters.map((parameter) => `${parameter}/0`)))
        enqueue(part.body, withNames(signature))
        return
      }
      case 'bind':
        enqueue(part.source, names)
        enqueue(part.body, withNames(...part.patterns.flatMap(patternVariables)))
        return
      case 'reduce':
      case 'foreach': {
        const inner = withNames(...patternVariables(part.pattern))
        enqueue(part.source, names)
        enqueue(part.first, names)
        enqueue(part.update, inner)
        enqueue(part.extract, inner)
        return
      }
      case 'call': {
        const name = `${part.name}/${part.args.length}`
        if (!interpreterBuiltins.has(name) && !natives.has(name) && !library.get(name))
          requireName(name, name, part.token)
        for (const arg of part.args) enqueue(arg, names)
        return
      }
      default:
        for (const inner of childrenOf(part)) enqueue(inner, names)
    }
  }
  enqueue(node, new Set(['$ENV', ...[...variables].map((name) => `$${name}`)]))
  for (let next = stack.pop(); next; next = stack.pop()) examine(...next)
  return errors
}

function childrenOf(node: Node): readonly Node[] {
  switch (node.is) {
    case 'index':
      return [node.of, node.key]
    case 'slice':
      return [node.of, node.from, node.to]
    case 'each':
    case 'minus':
      return [node.of]
    case 'text':
      return node.parts.filter((part) => typeof part !== 'string')
    case 'array':
      return node.items ? [node.items] : []
    case 'object':
      return node.entries.flat()
    case 'pipe':
    case 'comma':
    case 'and':
    case 'or':
    case 'else':
    case 'binary':
      return [node.left, node.right]
    case 'if':
      return [node.test, node.yes, node.no]
    case 'try':
      return node.handler ? [node.body, node.handler] : [node.body]
    default:
      return []
  }
}
