import { expect, it } from 'vitest'
import { TestComputer } from '../../../../testing/fixtures/computer'
import { wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { newProgram } from '../../files/node'
import type { Program } from '../process'
import { shellPrograms } from '../programs/shell'

const programs: { readonly [name: string]: Program } = {
  ...shellPrograms,
  *sleep(process) {
    yield* wait(process.computer.sleep(seconds(Number(process.args[1]))))
    return 0
  },
}

function computer(): TestComputer {
  const files = Object.keys(programs).map((name) => [`bin/${name}`, newProgram(name)])
  return new TestComputer(Object.fromEntries(files), programs)
}

const lines: readonly [shell: string, line: string, stdout: string, code: number][] = [
  [
    'sh',
    'for i in 1 2 3; do echo $i; done | while read x; do echo "<$x>"; done',
    '<1>\n<2>\n<3>\n',
    0,
  ],
  ['sh', 'sleep 5 & wait $!; echo $?; exit 3', '0\n', 3],
  ['bash', 'a=(x "y z"); for i in "$' + '{a[@]}"; do echo $i; done', 'x\ny z\n', 0],
]

it.each(lines)('%s runs %s', (shell, line, stdout, code) => {
  expect(computer().run([shell, '-c', line])).toMatchObject({ stdout, code })
})
