import { beforeAll, describe, expect, it } from 'vitest'
import type { RecordedRun } from '#engine/lab/runs/run'
import { beginStep } from '#teaching/lessons/play/step'
import type { ResultRun } from '#teaching/lessons/results/result-file'
import { checkWithSeed, recordAttempt } from './other-engine'
import { parseValidLesson } from './student'

function lessonOf(preset: string, start: string, ...steps: (readonly string[])[]) {
  const sections = steps.map(
    (goals) =>
      `## Step\n### Do\nDo it.\n${goals.map((goal) => `- Goal \`${goal}\`\n`).join('')}### Why\nSo.\n`,
  )
  return parseValidLesson(
    `# Test\n### Start: ${preset}\n\`\`\`sh\n${start}\n\`\`\`\n${sections.join('')}`,
  )
}

const drawnIn = ({ inputs }: RecordedRun) => inputs.flatMap(({ drawn }) => Object.keys(drawn ?? {}))

it('maps pods, addresses, ports, containers, nodes and leaders to their counterparts', async () => {
  const start = `kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80 --type=NodePort
kubectl rollout status deployment web`
  const pod = "get('pods').items[0]"
  const lesson = lessonOf('default', start, [
    "ran('curl -s').code == 0 && ran('curl -f').code == 0 && ran('curl -S').code == 0",
    `${pod}.metadata.labels.seen == 'yes'`,
    `${pod}.status.containerStatuses[0].restartCount == 1`,
    `get('node ' + ${pod}.spec.nodeName).spec.unschedulable`,
    "get('cm leader').data.name == lab.etcd.filter(m, m.role == 'leader')[0].machine",
  ])
  let typed: string[] = []
  const run = await recordAttempt(lesson, async (user, session) => {
    const field = (kind: string, path: string) =>
      user.output(`kubectl get ${kind} -l app=web -o jsonpath='{.items[0].${path}}'`)
    const name = await field('pod', 'metadata.name')
    const node = await field('pod', 'spec.nodeName')
    const ip = await field('pod', 'status.podIP')
    const id = (await field('pod', 'status.containerStatuses[0].containerID'))
      .split('//')[1]!
      .slice(0, 13)
    const clusterIp = await field('service', 'spec.clusterIP')
    const port = await field('service', 'spec.ports[0].nodePort')
    const leader = (await session.state()).etcd.find(({ role }) => role === 'leader')!.machine
    typed = [name, node, ip, id, clusterIp, port, leader]
    await user.wait('3s')
    await user.runOverSsh(
      node,
      `curl -s ${ip}9\x7f; curl -f ${clusterIp}; curl -S ${node}:${port}; sudo crictl stop ${id}`,
    )
    await user.run(`kubectl label pod ${name} seen=yes; kubectl cordon ${node}`)
    await user.run(`kubectl create configmap leader --from-literal=name=${leader}`)
    await user.command({ type: 'awaitStep', within: '1m' })
  })
  let unchanged = typed
  for (const seed of [2, 3, 4]) {
    const { reason, scores, runs } = await checkWithSeed(lesson, seed, run)
    expect(reason ?? scores?.steps).toEqual(['done'])
    unchanged = unchanged.filter((value) => drawnIn(runs[0]!.run).includes(value))
  }
  expect(unchanged, 'choose seeds that draw each value differently').toEqual([])
})

it('replays a lesson on the exam machine', async () => {
  const lesson = lessonOf('exam', 'k create cm a --dry-run=client -o yaml > /root/a.yaml', [
    "ran('kubectl apply').code == 0 && ran('hostname').output.contains('node01')",
  ])
  const run = await recordAttempt(lesson, async (user) => {
    await user.type('k apply -f a.yaml; ssh node01 hostname\r')
    await user.command({ type: 'awaitStep', within: '10s' })
  })
  const { reason, scores } = await checkWithSeed(lesson, 2, run)
  expect(reason ?? scores?.steps).toEqual(['done'])
})

describe('on an engine that behaves differently', () => {
  const goals = [
    ["get('cm a').metadata.labels.done == 'yes' && size(get('cm').items) == 3"],
    ["has(get('cm c').data)"],
  ]
  const lessonWith = (start: string) => lessonOf('single', start, ...goals)
  const [createA, createB] = ['kubectl create cm a', 'kubectl create cm b']
  const lesson = lessonWith(`${createA}\n${createB}`)
  let run: ResultRun
  beforeAll(async () => {
    run = await recordAttempt(lesson, async (user, session) => {
      await user.run('kubectl label cm typo done=yes; kubectl label cm a done=yes')
      await user.command({ type: 'awaitStep', within: '10s' })
      await beginStep(session, lesson.steps[1]!, 1)
      await user.run('kubectl create cm c; kubectl create service nodeport c --tcp=80')
    })
  })
  // A changed Start stands in for the changed behavior.
  const checkAfter = (start: string) => checkWithSeed(lessonWith(start), 2, run)

  it('a goal may take longer, an old failure is ignored, and an unsolved step stays so', async () => {
    const { scores, notes } = await checkAfter(
      `${createA}\n(sleep 40; ${createB}) >/dev/null 2>&1 &`,
    )
    expect(scores?.steps).toEqual(['done', 'not done'])
    expect(notes).toEqual([
      'Recorded by Kubarium 0.1.9 (engine earlier), and replayed on this version.',
    ])
  })

  it('an input that fails now is named, with the version that recorded it', async () => {
    expect(await checkAfter(createB)).toMatchObject({
      status: "can't be verified here",
      reason: expect.stringMatching(
        /^“kubectl label cm a done=yes” succeeded in the recording.*not found/,
      ),
      notes: ['Recorded by Kubarium 0.1.9 (engine earlier). Check it with that version.'],
    })
  })

  it('a step that was done is never called unsolved, although the objects are the same', async () => {
    expect(await checkAfter(`${createA}\n${createB}\nkubectl create cm extra`)).toMatchObject({
      status: "can't be verified here",
      reason: 'Step 1 was done in the recording, but stays open in the replay.',
    })
  })

  it('the replay is a run that this engine verifies exactly', async () => {
    const [replayed] = (await checkWithSeed(lesson, 2, run)).runs
    const { scores, notes } = await checkWithSeed(lesson, 2, {
      ...replayed!.run,
      engine: 'this engine',
    })
    expect([scores?.stepsDone, notes]).toEqual([1, []])
  })
})
