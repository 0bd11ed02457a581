// Plays a lesson that breaks each of the bot's rules.
import { expect, it, onTestFinished, vi } from 'vitest'
import { Accounts } from '#engine/userland/shell/accounts'
import type { BotEvent } from '#teaching/lessons/bot/plays'
import type { BotOptions } from '#teaching/lessons/bot/test-lesson'
import { playLesson } from './play-lesson'

const sh = (text: string): string => `\`\`\`sh\n${text}\n\`\`\``
const has = (name: string): string => `\`get('cm ${name}').kind == 'ConfigMap'\``
const create = (name: string): string => `kubectl create configmap ${name}`

/** Returns each problem, preceded by the text of its line in brackets. */
async function problemsOf(text: string, options: Partial<BotOptions> = {}): Promise<string[]> {
  const problems = await playLesson(text, options)
  const lines = text.split('\n')
  return problems.map(({ line, message }) => `[${lines[line - 1]?.split(' `')[0]}] ${message}`)
}

it('reports the steps, choices, mistakes and goals that break a rule', async () => {
  const problems = await problemsOf(`# Faulty
### Start: minikube
${sh(create('start'))}
## Already done
### Do
- Start ${has('start')}
## Two right
### Predict
Which?
- A ${has('a')}
- Start ${has('start')}
### Do
${sh(create('a'))}
- A ${has('a')}
### Mistake
- Finishes ${has('extra')}
${sh(`${create('extra')}; ${create('a')}`)}
### Mistake
- Never shown ${has('never')}
${sh('kubectl create nothing')}
## None right
### Predict
Which?
- X ${has('x')}
- Y \`lab.seed < 0\`
### Do
${sh(`${create('wrong')}; sleep 10; ${create('b')}`)}
- B ${has('b')}
### Mistake
- Too wide ${has('wrong')}
${sh(create('wrong'))}
## Unfinished
### Do
${sh('kubectl get configmap c')}
- C ${has('c')}
`)
  expect(problems).toEqual([
    expect.stringMatching(/^\[## Already done\] .* is done at its start.* \(seed 1\)$/),
    expect.stringMatching(/^\[### Predict\] More than one choice is right: "A" .* and "Start"/),
    expect.stringMatching(/^\[- Finishes\] .* finishes the step/),
    expect.stringMatching(/^\[- Never shown\] .* isn't shown .*"kubectl create nothing".* with 1/),
    expect.stringMatching(/^\[### Predict\] No choice is right.* "X" .*"x" not found/),
    expect.stringMatching(/^\[- Too wide\] .* is shown while the solution is played/),
    expect.stringMatching(/^\[- C\] The solution doesn't finish .*"c" not found.* exited with 1/),
  ])
})

it('reports a challenge that solves itself, and a later Start that fails', async () => {
  const problems = await problemsOf(`# Fix it
### Start: minikube
${sh(`(sleep 30; ${create('a')}) &`)}
## Waits
### Do
${sh(create('a'))}
- A ${has('a')}
## Later
### Start: minikube
${sh('true\nkubectl get pod missing; true')}
### Do
- B ${has('b')}
`)
  expect(problems).toEqual([
    expect.stringMatching(/^\[## Waits\] The challenge solves itself/),
    expect.stringMatching(/^\[kubectl get pod missing; true\] Start failed.*"missing" not found/),
  ])
})

it('reports the names in Show that never match, and those in Why that no longer do', async () => {
  const problems = await problemsOf(`# Story
### Start: single
## Look
### Show
- focus: etcd, masters, master-1/scheduler, kubectl, ns/default, po -l k8s-app=kube-dns -A
- focus: worker-9, worker-1/etcd, visitors, cloud, web
## Act
### Show
- focus: cm/brief, cm/a, visitors
- open: svc/kube-dns
### Do
${sh(`${create('brief')}; sleep 2; kubectl delete cm brief; ${create('a')}`)}
${sh('kubectl create service nodeport web --tcp=80')}
- A ${has('a')}
### Why
- focus: cm/a, cm/brief
`)
  expect(problems).toEqual([
    ...['worker-9', 'worker-1/etcd', 'visitors', 'cloud'].map((name) =>
      expect.stringContaining(`web] "${name}" matches nothing during the step.`),
    ),
    expect.stringMatching(/"web" matches nothing .* Write a kind and a name/),
    expect.stringMatching(/^\[- open: svc\/kube-dns\] .* add -n/),
    expect.stringContaining('cm/brief] "cm/brief" matches nothing when Why is shown.'),
  ])
})

it('reports a right choice that depends on the seed', async () => {
  const text = `# Luck
### Start: minikube
## Step
### Predict
Which?
- One \`lab.seed == 1\`
- Two \`lab.seed == 2\`
### Do
${sh(create('a'))}
- A ${has('a')}
`
  expect(await problemsOf(text, { seeds: [1, 2] })).toEqual([
    expect.stringMatching(/is "Two" .* with seed 1 it is "One" .* \(seed 2\)$/),
  ])
})

it('ends a command that outlasts its step, and hides the variables of Start', async () => {
  const events: BotEvent[] = []
  const text = `# Endless
### Start: minikube
${sh('name=leaked')}
## Loop
### Do
${sh(`${create('a$name')}\nwhile true; do echo tick >> ticks; echo tick; sleep 0.5; done`)}
- A ${has('a')}
## Next
### Do
${sh('rm ticks; sleep 3; ls ticks')}
- The loop has ended \`ran('ls ticks').code != 0\`
`
  expect(await problemsOf(text, { onEvent: (event) => events.push(event) })).toEqual([])
  const interrupted = events.flatMap((event) =>
    event.type === 'command' && event.command.wasInterrupted ? [event.command] : [],
  )
  expect(interrupted).toMatchObject([{ line: 10, stdout: expect.stringMatching(/^tick\n/) }])
})

it('reports an exception in a simulated program, even if the step would be done', async () => {
  const bug = vi.spyOn(Accounts.prototype, 'userNamed').mockImplementation(() => {
    throw new TypeError('injected')
  })
  onTestFinished(() => bug.mockRestore())
  const commands = sh(`id root; ${create('a')}`)
  const text = `# T\n### Start: minikube\n## S\n### Do\n${commands}\n- A ${has('a')}`
  expect((await problemsOf(text))[0]).toMatch(/The simulation stopped: .*injected/s)
})

it('stops when it is cancelled', async () => {
  const controller = new AbortController()
  const text = `# T\n### Start: minikube\n${sh('true')}\n## S\n### Do\n- A ${has('a')}`
  const onEvent = ({ type }: BotEvent): void => void (type === 'command' && controller.abort())
  await expect(problemsOf(text, { onEvent, signal: controller.signal })).rejects.toThrow(/abort/)
})

it("plays each solution with the seed's variant", async () => {
  const name = `\${{name}}`
  const text = `# Varied
### Vary
- name: a, b
### Start: minikube
## Create it
### Do
- It exists ${has(name)}
### Solution
${sh(create(name))}
### Solution
${sh(create('a'))}`
  expect(await problemsOf(text, { seeds: [2] })).toEqual([
    expect.stringMatching(/^\[- It exists\] With solution 2: .* \(seed 2, variant 2\)$/),
  ])
})
