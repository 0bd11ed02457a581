import { library } from './library'
import { natives } from './natives'
import { namesIn } from './patterns'
import { BadFilter, type Node } from './syntax'

/** The jq builtins that the interpreter implements itself, as `name/arity`. */
const own = new Set(
  'empty/0 path/1 getpath/1 range/2 input/0 debug/0 stderr/0 halt/0 halt_error/1 input_filename/0 input_line_number/0 now/0'.split(
    ' ',
  ),
)

/** Returns a compile error for each use of an undefined variable, function or label in a filter. */
export function undefinedNames(node: Node, variables: Iterable<string>): BadFilter[] {
  const faults: BadFilter[] = []
  const todo: (readonly [Node, ReadonlySet<string>])[] = []
  const look = (part: Node, names: ReadonlySet<string>) => void todo.push([part, names])
  const examine = (part: Node, names: ReadonlySet<string>): void => {
    const more = (...added: readonly string[]) => new Set([...names, ...added])
    const need = (
      name: string,
      told: string,
      { line, column }: { line: number; column: number },
    ) => {
      if (!names.has(name)) faults.push(new BadFilter(`${told} is not defined`, line, column))
    }
    switch (part.is) {
      case 'variable':
        need(`$${part.name}`, `$${part.name}`, part.token)
        return
      case 'break':
        need(`*${part.name}`, `$*label-${part.name}`, part.token)
        return
      case 'label':
        look(part.body, more(`*${part.name}`))
        return
      case 'define': {
        const { name, parameters, body } = part.definition
        const itself = `${name}/${parameters.length}`
        look(body, more(itself, ...parameters.map((one) => `${one}/0`)))
        look(part.body, more(itself))
        return
      }
      case 'bind':
        look(part.source, names)
        look(part.body, more(...part.patterns.flatMap(namesIn)))
        return
      case 'reduce':
      case 'foreach': {
        const inner = more(...namesIn(part.pattern))
        look(part.source, names)
        look(part.first, names)
        look(part.update, inner)
        look(part.extract, inner)
        return
      }
      case 'call': {
        const name = `${part.name}/${part.args.length}`
        if (!own.has(name) && !natives.has(name) && !library.get(name)) need(name, name, part.token)
        for (const arg of part.args) look(arg, names)
        return
      }
      default:
        for (const inner of childrenOf(part)) look(inner, names)
    }
  }
  look(node, new Set(['$ENV', ...[...variables].map((name) => `$${name}`)]))
  for (let next = todo.pop(); next; next = todo.pop()) examine(...next)
  return faults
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
