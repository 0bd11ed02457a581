// The bot doesn't open a lesson's URLs, so these tests check what the lessons promise about them.
import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { specForStart } from '#teaching/lessons/play/start'
import { type Scenario, scenario } from '../scenario/scenario'
import { parseValidLesson } from '../stored/student'
import { workstationAt } from '../workstation/workstation'
import { loadedLessons } from './lesson-texts'

/** Returns a lesson's cluster after the step whose title begins with `title`. */
function playThrough(id: string, title: string): Scenario {
  const lesson = parseValidLesson(loadedLessons.find((other) => other.id === id)?.text ?? '')
  const last = lesson.steps.findIndex((step) => step.title.startsWith(title))
  expect(last).not.toBe(-1)
  const first = lesson.steps.findLastIndex(({ start }, index) => start && index <= last)
  const steps = lesson.steps.slice(Math.max(0, first), last + 1)
  const start = steps[0]?.start ?? lesson.start
  const lab = scenario(specForStart(start, 1))
  lab.boot()
  for (const move of [...start.moves, ...steps.flatMap((step) => solutionMoves(step))]) {
    if (move.type === 'file') lab.perform({ type: 'writeFile', path: move.name, text: move.text })
    else workstationAt(lab).type(move.text)
    lab.advance(seconds(10))
  }
  // The kubelet refreshes a ConfigMap's files about once a minute.
  lab.advance(seconds(90))
  return lab
}

it.each([
  ['build-an-app', 'Your turn', 'http://news.example.com', 'wordpress', 'Install WordPress'],
  ['rollouts', 'Mistype the image', 'http://worker-1:30080', 'web', 'Welcome to nginx'],
  ['rollouts', 'End the outage', 'http://worker-1:30080', 'web', 'Welcome to nginx'],
  ['configmaps', 'Your turn', 'http://worker-1:30080', 'web', 'Closed'],
  ['ingress', 'Open a node port', 'http://worker-2:30080', 'shop', 'the shop'],
  ['ingress', 'Use a controller', 'http://shop.example.com', 'shop', 'the shop'],
  ['ingress', 'Use a controller', 'http://blog.example.com', 'blog', 'the blog'],
])('%s, %s: %s reaches %s', (...[id, title, url, app, text]) => {
  const lab = playThrough(id, title)
  lab.perform({ type: 'openPage', url })
  lab.until('the page has loaded', () => !lab.cluster.laptop.browser.isLoading)
  expect(lab.state.webPage?.body).toContain(text)
  expect(lab.state.browser?.loads.at(-1)?.responder?.workload).toBe(app)
})

it("services: a port-forward shows one pod's name", () => {
  const { type } = workstationAt(playThrough('services', 'Make one pod busy'))
  type('kubectl port-forward service/web 8080:80 > /dev/null & sleep 1')
  const { stdout } = type(
    'for i in $(seq 20); do curl -s localhost:8080; done | grep name | uniq -c',
  )
  expect(stdout).toMatch(/^ *20 Server name: web-\S+\n$/)
})
