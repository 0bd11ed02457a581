// What the narrator says when the user's own image reaches a node or a registry.
import { assert, expect, it } from 'vitest'
import { placesText } from '#engine/lab/explanations/result'
import { millis } from '#engine/sim/time'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { checkStatements } from '../checkers/statements/check-statements'
import { scenario } from '../scenario/scenario'
import { typistAt } from '../workstation/typist'

const build = (edition: number) =>
  `printf 'FROM nginx\\nRUN echo ${edition} > /edition' > Dockerfile; docker build -t me/site:1 .`

/** Starts a cluster whose Deployment lacks its image. `follow` returns the checked lines after a command. */
function start(preset: string) {
  const c = scenario(specFromFlags({ preset }), { freezes: false })
  c.boot()
  checkStatements(c.cluster, assert.fail)
  const { run } = typistAt(c)
  run(`${build(1)}; kubectl create deployment site --image=me/site:1; sleep 20`)
  function follow(line: string): string {
    run(line)
    const lines = Array.from({ length: 80 }, () => {
      c.advance(millis(500))
      return placesText(c.cluster.results.report(c.cluster.recentDiagnosis)!)
    })
    return [...new Set(lines)].join('\n')
  }
  return { run, follow }
}

it.each([
  ['kind', 'kind load docker-image'],
  ['minikube', 'minikube image load'],
])('on %s, announces no pull of a loaded image', (preset, load) => {
  const lines = start(preset).follow(`${load} me/site:1`)
  expect(lines).toContain('The node now has me/site:1, and the kubelet retries by itself.')
  expect(lines).not.toContain('pull')
})

it('announces the pull of a pushed image', () => {
  expect(start('kind').follow('docker push me/site:1')).toContain('tries again to pull me/site:1')
})

it('says why sending a tag again restarts no pod', () => {
  const { run, follow } = start('kind')
  run('kind load docker-image me/site:1; sleep 30')
  const reason = 'No pod was restarted, because a running container keeps its image.'
  expect(follow(`${build(2)}; kind load docker-image me/site:1`)).toContain(reason)
  expect(follow('docker push me/site:1')).toContain(reason)
  expect(follow('docker tag me/site:1 me/site:2; docker push me/site:2')).not.toContain(reason)
})
