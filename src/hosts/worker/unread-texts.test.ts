// A run file has the text of a tab only if something has read it, and replays to the same trace.
import { afterAll, expect, it } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import { type RunHistory, withoutHistory } from '#engine/lab/runs/run'
import { filesIn } from '#engine/lab/runs/run-contents'
import { parseRun, type RunFile, serializeRun } from '#engine/lab/runs/run-file'
import { defaultSpec, withoutAddOns } from '#engine/lab/spec/spec'
import { carryOver } from '#teaching/workshops/play/carry-over'
import { SimulatedUser } from '../../testing/stored/user'
import { Engine } from './engine'

const spec = { ...defaultSpec, ...withoutAddOns, masters: 1, workers: 0 }
const engines: Engine[] = []
afterAll(() => {
  for (const engine of engines) engine.close()
})

async function boot(past?: RunHistory): Promise<Engine> {
  const engine = new Engine({ spec, past, speed: 0, onFailure: (why) => expect.fail(why) })
  engines.push(engine)
  await engine.booted
  return engine
}

/** A write of a text with one marker. Its other characters take several bytes. */
const write = (path: string, marker = path) =>
  ({ type: 'writeFile', path, text: `# Grüße <${marker}>\n` }) as const
const type = (line: string): LabCommand => ({ type: 'typeLine', session: 'a', line })

async function share(engine: Engine, page?: unknown): Promise<RunFile> {
  const parsed = parseRun(serializeRun({ ...(await engine.run()), engine: 'this', page }))
  return parsed.ok ? parsed.run : expect.fail(parsed.error)
}

const markersIn = ({ inputs, state }: RunFile) =>
  [...new Set(JSON.stringify([inputs, state]).match(/(?<=<)[\w/ ]+(?=>)/g))].sort()

const read = {
  cat: 'cat cat',
  wc: 'wc -l wc',
  'grep/a': 'grep -rq x grep',
  cp: 'cp cp copy',
  glob1: 'md5sum glob*',
  script: 'chmod +x script; ./script',
  appended: 'echo >> appended',
  'tar/a': 'tar cf /tmp/a.tar tar',
  'image/a': 'echo -e "FROM nginx\\nCOPY . /" > image/Dockerfile; docker build -t a image',
}
const unread = {
  listed:
    'ls -lR; echo *; du -a; stat listed; test -s listed; find -empty; sleep $(stat -c%s listed)',
  moved: 'mv moved renamed',
  removed: 'rm removed',
  overwritten: 'echo a > overwritten',
  'nested/a': 'chmod 600 nested/a',
}
const stillUnread = ['listed', 'renamed', 'nested/a']

const engine = await boot()
const user = new SimulatedUser(engine)
await user.command(write('cat', 'earlier'), write('open', 'open earlier'), write('open'))
for (const [path, line] of Object.entries({ ...read, ...unread }))
  await user.command(write(path), type(line))
// The page writes a tab again after a reload, and reads the files to fill its tabs.
await user.command(write('cat'))
await engine.inspect({ kind: 'fileText', path: 'listed' })
const readPaths = Object.keys(read).sort()

it('keeps the texts that a command has read or that are shared, and the trace', async () => {
  const file = await share(engine, { texts: [{ name: 'open', text: write('open').text }] })
  expect(markersIn(file)).toEqual([...readPaths, 'open'].sort())
  expect(filesIn(await engine.run())).toEqual(
    [...readPaths, 'copy', 'image/Dockerfile', 'overwritten'].sort(),
  )
  const replay = await boot(file)
  expect((await replay.run()).traceHash).toBe(file.traceHash)
  expect(await new SimulatedUser(replay).output('cat cat')).toContain('<cat>')
})

it('finds the unread texts of a run that an earlier version stored', async () => {
  const { inputs, time, objects, state } = await engine.run()
  const restore = { objects, state: state && { ...state, unread: undefined }, mentions: '' }
  expect(markersIn(await share(await boot({ inputs, time, restore })))).toEqual(readPaths)
})

it('keeps texts unread when it skips the history, or carries files to another cluster', async () => {
  const run = await engine.run()
  const next = await boot(withoutHistory(run, { ...run, mentions: '' }))
  const typed = JSON.stringify((await share(next)).inputs)
  expect(typed).not.toContain(Buffer.from(write('moved').text).toString('base64'))
  expect(await carryOver(engine, next)).toEqual([])
  expect(JSON.stringify(await share(next))).not.toMatch(/<(listed|moved|nested\/a|open)>/)
  const output = await new SimulatedUser(next).output(
    `cat ${stillUnread.join(' ')}; stat -c%a nested/a`,
  )
  expect(output).toMatch(/<listed>.*<moved>.*<nested\/a>\n600/s)
})

it("keeps the files of a Start, a workshop, a command and a check, but not Apply's later text", async () => {
  const lesson = await boot()
  const student = new SimulatedUser(lesson)
  const goals = ["file('checked') == 'done'"]
  await student.command(
    write('start'),
    { type: 'beginStep', step: 0, goals, mistakes: [], choices: [] },
    write('start', 'start edited'),
    { type: 'writeDirectory', path: 'course', files: [{ name: 'a', data: '<course>' }] },
    write('course/a', 'course replaced'),
    write('course/a', 'course edited'),
    write('course/mine'),
    type('echo > made'),
    write('made'),
    write('checked'),
  )
  await student.apply('# <applied>')
  await student.command(write('tab.yaml', 'after Apply'))
  expect(markersIn(await share(lesson))).toEqual([
    'applied',
    'checked',
    'course',
    'course edited',
    'made',
    'start',
    'start edited',
  ])
})
