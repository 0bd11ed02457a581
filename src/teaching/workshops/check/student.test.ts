import { expect, it, onTestFinished } from 'vitest'
import { storedFilesMax } from '#engine/import-export/app/limits'
import { Engine } from '#hosts/worker/engine'
import { readCourse } from '../format/course'
import { findPlaceholders } from '../format/placeholders'
import { workshopSpec } from '../format/read-workshop'
import { install } from '../play/install'
import type { Judgment } from './report'
import { type CheckHost, StudentBot } from './student'

const host: CheckHost = {
  startCluster(spec, download) {
    const engine = new Engine({ spec, speed: 0, download, onFailure: expect.unreachable })
    return { lab: engine, transport: engine.transport, close: () => engine.close() }
  },
  download: (url) => expect.unreachable(url),
}

function newStudent(preset: string): StudentBot {
  const student = new StudentBot(host, workshopSpec({ preset }))
  onTestFinished(() => student.close())
  return student
}

/** A command alone must succeed and end. */
type Row = string | readonly [command: string, verdict: Judgment['verdict'], detail: string]

async function play(student: StudentBot, rows: readonly Row[]): Promise<void> {
  for (const row of rows) {
    const [text, verdict = 'ok', detail] = typeof row === 'string' ? [row] : row
    const found = await student.run({ text, line: 7, placeholders: findPlaceholders(text) })
    expect
      .soft({ verdict: found.verdict, detail: found.detail }, text)
      .toEqual({ verdict, detail: detail && expect.stringContaining(detail) })
  }
}

it('types into the shells of pods and nodes, and leaves them for kubectl', async () => {
  await play(newStudent('minikube'), [
    'touch at-home; kubectl run cache --image redis',
    'kubectl exec -it cache -- sh',
    'test $(hostname) = cache',
    ['cat at-home', 'failed', 'No such file'],
    'apt update && apt install curl',
    'redis-cli',
    'exit',
    'test $(hostname) = cache',
    'redis-cli',
    'NAME=$(kubectl get pods -o name) && cat at-home',
    'kubectl exec -it cache -- redis-cli',
    ['kubectl get pod other', 'failed', 'NotFound'],
    'kubectl run tools -it --image teacher/tools -- sh',
    ['kubectl get pod other', 'failed', 'NotFound'],
    ['kubectl run dev -it --image teacher/tools', 'not-simulated', 'stand-in'],
    'minikube ssh',
    ['cat at-home', 'failed', 'No such file'],
    'kubectl get nodes && cat at-home',
    ['kubectl exec -it <pod> -- sh', 'needs-input', '<pod>'],
    ['rm at-home', 'needs-input', 'shell that line 7 opens'],
    'exit',
    'cat at-home',
  ])
})

it('goes on beside commands that keep running, or that wait for the student', async () => {
  const student = newStudent('minikube')
  await play(student, [
    'kubectl run web --image nginx; POD=web',
    ['kubectl port-forward $POD 8080:80', 'ok', 'keeps running'],
    ['kubectl get pods -w', 'ok', 'keeps running'],
    'curl localhost:8080',
    ['minikube tunnel', 'ok', 'keeps running'],
    ['minikube tunnel', 'ok', 'keeps running'],
    ['kubectl port-forward other 8081:80', 'failed', 'not found'],
    ['kubectl port-forward web 8080:80', 'ok', 'keeps running'],
    ['kubectl port-forward web 8080:80', 'ok', 'keeps running'],
    ['vim web.yaml', 'needs-input', 'editor'],
    ['KUBE_EDITOR=nano kubectl edit pod web', 'needs-input', 'editor'],
    ['read -p "Your name: " name', 'needs-input', 'Your name:'],
    ['echo "open', 'failed', "isn't complete"],
    ['curl -sS 198.18.0.9', 'failed', 'curl: ('],
    'curl localhost:8080',
  ])
  await student.stopCommands()
  await play(student, [['curl localhost:8080', 'failed', 'Failed to connect']])
})

it('keeps all files and the directory when kind replaces the cluster', async () => {
  const student = newStudent('kind')
  const names = Array.from({ length: storedFilesMax - 1 }, (_, n) => `many/${n % 40}/${n}.txt`)
  const content = new TextEncoder().encode('echo hello\n')
  const files = new Map(['README.md', 'día 1/run.sh', ...names].map((name) => [name, content]))
  const workshop = readCourse({ name: 'course', files, warnings: [] })
  expect(await install(student.lab, workshop)).toBeUndefined()
  const nodes = 'nodes: [{role: control-plane}, {role: worker}]'
  await play(student, [
    'cd course/d* && echo mine >notes && ln -s notes link',
    `cat <<EOF | kind create cluster --name two --config -\nkind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n${nodes}\nEOF`,
    'kubectl get node two-worker',
    './run.sh && grep mine link',
    `test $(find ../many -type f | wc -l) = ${names.length}`,
  ])
})
