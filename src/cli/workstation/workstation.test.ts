import { beforeAll, expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { scenario } from '../../testing/scenario/scenario'
import { workstationAt } from '../../testing/workstation/workstation'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)

beforeAll(() => lab.boot())

it.each([
  ['whoami; sudo whoami', 'user\nroot\n'],
  [
    'sudo sh -c "echo 10.0.0.9 web.example >> /etc/hosts"; tail -n 1 /etc/hosts',
    '10.0.0.9 web.example\n',
  ],
  [
    'source <(kubectl completion bash)\nalias k=kubectl\ncomplete -o default -F __start_kubectl k\ncomplete',
    'complete -o default -F __start_kubectl kubectl\ncomplete -o default -F __start_kubectl k\n',
  ],
  // A background job's early output is returned with the command line that started the job. Later
  // output is returned with the next command line.
  ['(sleep 0.5; echo soon; sleep 60; echo late) &', 'soon\n'],
])('runs `%s`', (line, stdout) => {
  expect(type(line)).toEqual({ stdout, stderr: '', exitCode: 0 })
})

it('a static pod starts as soon as its manifest is written on the machine', () => {
  const manifest =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: beacon}\nspec: {containers: [{name: a, image: nginx}]}'
  type(`ssh worker-1\nsudo tee /etc/kubernetes/manifests/beacon.yaml <<EOF\n${manifest}\nEOF\nexit`)
  lab.advance(seconds(3))
  expect(type('kubectl get pod beacon-worker-1 --no-headers').stdout).toMatch(/ 1\/1 +Running /)
  type('ssh worker-1 sudo rm /etc/kubernetes/manifests/beacon.yaml')
  lab.advance(seconds(3))
  expect(type('kubectl get pod beacon-worker-1').exitCode).toBe(1)
})
