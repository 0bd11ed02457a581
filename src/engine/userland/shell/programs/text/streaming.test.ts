import { expect, it } from 'vitest'
import { wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import '../../../../../testing/fixtures/all-modules'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { newDevice, newProgram } from '../../../files/node'
import type { Program } from '../../process'
import { shellPrograms } from '../shell'
import { textPrograms } from '.'

const nullDevice = newDevice({ read: () => '', write: () => {} })

const programs: { readonly [name: string]: Program } = {
  ...shellPrograms,
  ...textPrograms,
  *sleep(process) {
    yield* wait(process.computer.sleep(seconds(Number(process.args[1]))))
    return 0
  },
}

function run(line: string) {
  const files = Object.keys(programs).map((name) => [`bin/${name}`, newProgram(`gnu/${name}`)])
  const computer = new TestComputer(
    { ...Object.fromEntries(files), 'work/a': 'one\n', 'dev/null': nullDevice },
    programs,
  )
  return computer.run(['sh', '-c', line], { directory: '/work', timeout: seconds(60) })
}

it.each([
  ['seq 30 | tail | wc -l; seq 30 | head | wc -l', '10\n10\n'],
  ['yes | head -2', 'y\ny\n'],
  ['seq 1 10 | tail -n 3 | sort -r | paste -sd,', '9,8,10\n'],
  [
    'awk \'BEGIN{"echo hi" | getline x; print x; print "b\\na" | "sort"; close("sort"); print 1}\'',
    'hi\na\nb\n1\n',
  ],
  ['awk \'BEGIN{r = system("exit 3"); print r; system("echo end")}\'', '3\nend\n'],
  ['awk \'BEGIN{while (1) print "x"}\' | head -1', 'x\n'],
  ['yes | sed = | head -3', '1\ny\n2\n'],
  ['tee b < a; cat b', 'one\none\n'],
  ['seq 5 | xargs -n2 echo x', 'x 1 2\nx 3 4\nx 5\n'],
  ['echo a b | xargs -I{} echo "[{}]"', '[a b]\n'],
  [`echo "a 'b c' d\\ e" | xargs -n1 echo`, 'a\nb c\nd e\n'],
  ['echo a | xargs sh -c "exit 3"; echo $?; echo a | xargs nofile; echo $?', '123\n127\n'],
  ['xargs echo none < /bin/none; true | xargs echo x; true | xargs -r echo x', 'x\n'],
  ['yes | xargs -n1 echo | head -2', 'y\ny\n'],
  ['seq 4 | xargs -P2 -n1 sleep; echo end', 'end\n'],
  ['seq 2000 | gzip | gunzip | tail -1', '2000\n'],
  ['gzip a && zcat a.gz && gunzip a.gz && cat a', 'one\none\n'],
  ['less a; more a', 'one\none\n'],
  ['split -l 2 - < a; cat xaa', 'one\n'],
])('%s', (line, stdout) => {
  expect(run(line).stdout).toBe(stdout)
})

it('tail -f prints lines that are appended to a file', () => {
  const result = run(
    'tail -f a | grep --line-buffered w & sleep 3; echo two >> a; sleep 3; echo end',
  )
  expect(result.stdout).toBe('two\nend\n')
})

it('virtual time advances while a script loops forever', () => {
  expect(run("awk 'BEGIN{while (1) n++}' & sleep 5; kill $!; wait $!; echo $?").stdout).toBe(
    '143\n',
  )
  expect(run("echo x | sed ':a;ba' & sleep 5; kill $!; echo end").stdout).toBe('end\n')
})

it('tail -f /dev/null keeps running until it is killed', () => {
  expect(run('tail -f /dev/null & sleep 9; kill $!; wait $!; echo $?').stdout).toBe('143\n')
})

it.each([
  ['grep', '-E', '('.repeat(20_000), '/work/a'],
  ['grep', '-E', '(a+)+$', '/work/long'],
  ['awk', `BEGIN{x=${'('.repeat(20_000)}1}`],
  ['awk', 'BEGIN{x="a"; while (1) x = x x}'],
  ['awk', 'function f(n){return f(n+1)} BEGIN{f(1)}'],
  ['sed', ':a;s/x*/&xx/;ta', '/work/a'],
  ['jq', '-n', '['.repeat(20_000)],
  ['jq', '-n', 'reduce range(100) as $i ("x"; . + .)'],
  ['jq', '-n', 'def f: f; f'],
])('pathological input affects only its own process: %s %s', (...args) => {
  const files = { [`bin/${args[0]}`]: newProgram(`gnu/${args[0]}`), 'work/a': 'one\n' }
  const long = `${'a'.repeat(30_000)}b\n`
  const computer = new TestComputer({ ...files, 'work/long': long }, programs)
  expect(computer.run(args, { timeout: seconds(1) }).code).not.toBe(0)
})
