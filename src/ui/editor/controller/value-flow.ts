import type { AnyNode, CallExpression, Function as FunctionNode, Program } from 'acorn'
import { ancestor } from 'acorn-walk'

type MaybeNode = AnyNode | null | undefined

const isFunction = (node: AnyNode): node is AnyNode & FunctionNode => 'params' in node

/** The text of an identifier or a literal. Empty for any other node. */
export function textOf(node: MaybeNode): string {
  if (node?.type === 'Identifier') return node.name
  if (node?.type === 'Literal') return String(node.value)
  const isPlainTemplate = node?.type === 'TemplateLiteral' && node.expressions.length === 0
  return isPlainTemplate ? (node.quasis[0]?.value.raw ?? '') : ''
}

/**
 * Traces a script's expressions back to its literals, without running it. The result is an estimate:
 * scopes are ignored, an array stands for its items, and a `k8s` call for its first argument.
 */
export class ValueFlow {
  readonly calls: CallExpression[] = []
  /** What is assigned to each variable name, and what each function returns. */
  readonly #values = new Map<string | AnyNode, MaybeNode[]>()
  readonly #clientNames = new Set(['k8s'])

  constructor(program: Program) {
    ancestor(program, {
      VariableDeclarator: ({ id, init }) => this.#bind(id, init),
      AssignmentExpression: ({ left, right }) => this.#bind(left, right),
      ForOfStatement: ({ left, right }) => this.#bind(left, right),
      FunctionDeclaration: (node) => this.#bind(node.id, node),
      ArrowFunctionExpression: (node) => this.#add(node, node.body),
      ReturnStatement: ({ argument }, _state, ancestors) =>
        this.#add((ancestors as AnyNode[]).findLast(isFunction) ?? program, argument),
      CallExpression: (node) => this.calls.push(node),
    })
    for (const { params } of this.#functionsNamed('reconcile')) {
      if (params[1]?.type === 'Identifier') this.#clientNames.add(params[1].name)
    }
    for (const call of this.calls) this.#bindParameters(call)
  }

  /** The method's name. Undefined unless this is a call of `k8s`. */
  clientMethod({ callee }: CallExpression): string | undefined {
    if (callee.type !== 'MemberExpression') return undefined
    return this.#clientNames.has(textOf(callee.object)) ? textOf(callee.property) : undefined
  }

  valuesOf(variable: string): readonly MaybeNode[] {
    return this.#values.get(variable) ?? []
  }

  /** Returns the nodes, and all expressions that their values can come from. */
  trace(nodes: readonly MaybeNode[]): readonly AnyNode[] {
    const found = new Set(nodes)
    for (const node of found) for (const source of this.#sourcesOf(node)) found.add(source)
    return [...found].flatMap((node) => node ?? [])
  }

  #sourcesOf(node: MaybeNode): readonly MaybeNode[] {
    switch (node?.type) {
      case 'Identifier':
        return this.valuesOf(node.name)
      case 'AwaitExpression':
      case 'SpreadElement':
        return [node.argument]
      case 'ChainExpression':
        return [node.expression]
      case 'ConditionalExpression':
        return [node.consequent, node.alternate]
      case 'LogicalExpression':
        return [node.left, node.right]
      case 'ArrayExpression':
        return node.elements
      case 'ObjectExpression':
        return node.properties.filter(({ type }) => type === 'SpreadElement')
      case 'MemberExpression':
        if (node.computed) return [node.object]
        return propertyValues(this.valuesOf(textOf(node.object)), textOf(node.property))
      case 'CallExpression':
        return this.#resultsOf(node)
      default:
        return (node && this.#values.get(node)) ?? []
    }
  }

  #resultsOf(call: CallExpression): readonly MaybeNode[] {
    const { callee, arguments: args } = call
    if (this.clientMethod(call) || textOf(callee) === 'structuredClone') return [args[0]]
    if (callee.type !== 'MemberExpression') return [callee]
    const returnsArguments = /^(map|flatMap|all|assign|parse|stringify)$/
    return returnsArguments.test(textOf(callee.property)) ? args : [callee.object]
  }

  #bindParameters({ callee, arguments: args }: CallExpression): void {
    for (const { params } of this.#functionsNamed(textOf(callee))) {
      for (const [index, parameter] of params.entries()) this.#bind(parameter, args[index])
    }
    const [first] = args
    if (callee.type !== 'MemberExpression' || !first) return
    if (isFunction(first)) this.#bind(first.params[0], callee.object)
    else if (textOf(callee.property) === 'push') this.#bind(callee.object, first)
  }

  #functionsNamed(name: string): readonly FunctionNode[] {
    return this.valuesOf(name).flatMap((node) => (node && isFunction(node) ? node : []))
  }

  #bind(target: MaybeNode, value: MaybeNode): void {
    if (target?.type === 'Identifier') this.#add(target.name, value)
    if (target?.type === 'VariableDeclaration') this.#bind(target.declarations[0]?.id, value)
    if (target?.type === 'ArrayPattern') for (const item of target.elements) this.#bind(item, value)
  }

  #add(key: string | AnyNode, value: MaybeNode): void {
    const values = this.#values.get(key) ?? []
    values.push(value)
    this.#values.set(key, values)
  }
}

/** Returns the values that the object literals among `nodes` have for a key. */
export function propertyValues(nodes: readonly MaybeNode[], key: string): readonly AnyNode[] {
  return nodes
    .flatMap((node) => (node?.type === 'ObjectExpression' ? node.properties : []))
    .flatMap((one) => (one.type === 'Property' && textOf(one.key) === key ? one.value : []))
}
