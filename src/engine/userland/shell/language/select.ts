import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import type { Shell } from './shell'

interface Choices {
  readonly name: string
  readonly words: readonly string[]
}

/**
 * The `select` loop: prints a menu, reads a choice and runs the body with it. `runBody` returns
 * false to end the loop.
 */
export function* runSelect(
  shell: Shell,
  { name, words }: Choices,
  runBody: () => Task<boolean>,
): Task<number> {
  const menu = words.map((word, i) => `${i + 1}) ${word}\n`).join('')
  let isShown = false
  for (;;) {
    if (!isShown) yield* shell.printError(menu)
    isShown = true
    yield* shell.printError(shell.variables.text('PS3') ?? '#? ')
    const input = shell.descriptors.get(0)?.input
    let line = ''
    while (input && !line.includes('\n')) {
      const part = yield* input.read(1)
      if (part === '') break
      line += part
    }
    if (line === '') {
      yield* shell.descriptors.standard().output.write('\n')
      return 1
    }
    const reply = textOf(line).trim()
    if (reply === '') {
      isShown = false
      continue
    }
    shell.assign('REPLY', undefined, reply)
    shell.assign(name, undefined, words[Number(reply) - 1] ?? '')
    if (!(yield* runBody())) return shell.status
  }
}
