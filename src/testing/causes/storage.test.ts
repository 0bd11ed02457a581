// The captions and the answers to Why for one disk, from its claim to its deletion.
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { createNarration } from '#engine/cluster/create-narration'
import { isNews, textAt } from '#engine/lab/explanations/caption'
import { minutes, seconds } from '#engine/sim/time'
import { normalizeCaptions } from '../captions/normalize-captions'
import { StoryRunner } from '../stories/story-runner'

const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: redis, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

it('explains a disk that is provisioned, stuck on a dead worker, moved and deleted', () => {
  const runner = new StoryRunner({ masters: 1, workers: 2, storage: true })
  const { scenario, stories } = runner
  const narration = createNarration(scenario.cluster)
  const captions = () => {
    narration.update(scenario.now)
    return narration.captions.all().filter((one) => isNews(one) && /disk/.test(one.text))
  }
  const why = () => {
    const object = { kind: 'Pod', namespace: 'default', name: 'db-0' }
    const story = stories.story({ question: 'why', anchor: { type: 'objectState', object } })
    return story?.rows.map(({ actor, text }) => `${actor} ${text}`) ?? []
  }
  scenario.perform({ type: 'writeFile', path: 'db.yaml', text: manifest })
  runner.enter('kubectl apply -f db.yaml', seconds(20))
  const machine = runner.newest<Pod>('Pod').spec.nodeName ?? ''
  runner.enter({ type: 'powerOff', machine, how: 'abrupt' }, minutes(1))

  const forcedAt = scenario.now
  const line = 'kubectl delete pod db-0 --force'
  scenario.inject('lab.command', () => scenario.cluster.type({ session: 'a', line }))
  scenario.advance(seconds(10))
  expect(why().at(-1)).toMatch(/^Attach\/detach controller .* \(Multi-Attach error\)\.$/)
  expect(textAt(captions().at(-1)!, forcedAt + minutes(1))).toMatch(/by force in 5:0[01]\.$/)

  scenario.advance(seconds(380))
  expect(why().join('\n')).toContain(`waited 6 min for ${machine} to unmount`)
  runner.enter('kubectl delete statefulset/db pvc/data-db-0', seconds(30))
  expect(normalizeCaptions(captions().map(({ text }) => text))).toEqual([
    'A new 1Gi disk was provisioned for claim data-db-0, which is now Bound.',
    'The disk of claim data-db-0 was attached to worker-1.',
    "db-0 can't start on worker-2. The disk is still attached to worker-1, which is NotReady. Its kubelet hasn't reported an unmount.",
    "The disk of claim data-db-0 was detached from worker-1 by force, because the node didn't report an unmount for 6 min.",
    'The disk of claim data-db-0 was moved from worker-1 to worker-2, with all files.',
    'The disk of claim data-db-0 was deleted with all files, because the reclaim policy is Delete.',
  ])
})
