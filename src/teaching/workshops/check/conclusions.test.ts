import { beforeAll, describe, expect, it } from 'vitest'
import { Engine } from '#hosts/worker/engine'
import { readCourse } from '../format/course'
import { checkWorkshop } from './check-workshop'
import type { Conclusion, WorkshopReport } from './report'
import { formatReport } from './report-text'

const commands = (...lines: string[]) => `\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n`
const pod = (name: string, rest = '') =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers: [{name: a, image: nginx${rest}`

const pages: Record<string, readonly [Conclusion, string]> = {
  prose: ['works', 'Only words.'],
  plain: [
    'works',
    commands('kubectl create namespace shop', 'kubectl get ns | grep x | wc -l', 'yes | head -1'),
  ],
  unfilled: ['look-at-it', commands('kubectl logs <pod>', 'kubectl get pod never')],
  'zz-stuck': ['look-at-it', commands('kubectl create deploy typo --image nginx:no-such-tag')],
  'removed-tag': [
    'works-with-differences',
    commands('kubectl create deploy kept --image bitnami/nginx:1.25'),
  ],
  'ignored-configuration': [
    'works-with-differences',
    commands('kubectl create deploy envoy --image envoyproxy/envoy:v1.31.0'),
  ],
  'wrong-version': [
    'look-at-it',
    commands('kubectl create deploy camp --image jocatalin/kubernetes-bootcamp:v3'),
  ],
  'stand-in-program': [
    'works-with-differences',
    commands('kubectl run json --image ann/tools:1', "kubectl exec json -- sh -c 'command -v jq'"),
  ],
  'hidden-by-pipe': ['look-at-it', commands('kubectl apply -f missing.yaml | tee out.txt')],
  'bare-jq': ['look-at-it', commands('jq')],
  'piped-json': ['works', commands('echo [1] | jq', "echo 'a: 1' | yq")],
  'repeated-path': [
    'look-at-it',
    `${commands('kubectl apply -f course/day/one/web/deploy.yaml')}Now open course/day/one/web/deploy.yaml.`,
  ],
  'harmless-refusal': ['look-at-it', commands('python3 a.py', 'kubectl get nodes')],
  driver: ['works-with-differences', commands('minikube config set driver docker')],
  background: ['look-at-it', commands('go run main.go &', 'sleep 1')],
  'editor-directory': ['look-at-it', commands('vim conf/site/node.json', 'cd conf/site')],
  variable: ['look-at-it', commands('kubectl logs $POD_NAME')],
  announced: [
    'works',
    `Create it, and then run: \`kubectl apply -f late.yaml\`\n\n${commands(`cat <<EOF > late.yaml\n${pod('late', '}]')}\nEOF`)}`,
  ],
  nameless: [
    'look-at-it',
    `\`\`\`yaml\n${pod('netshoot', '}]')}\n\`\`\`\n\n${commands('kubectl exec netshoot -- ls')}`,
  ],
  templated: [
    'look-at-it',
    commands('{{% param cli %}} apply -f a.yaml') + commands('kubectl get nodes'),
  ],
  prefixed: ['look-at-it', commands('kubectl get nodes', '$BASE/tools/make-certs.sh edge')],
  'refused-curl': [
    'look-at-it',
    commands(
      'kubectl run tools --image ann/tools:1',
      'kubectl exec tools -- curl -sS kubernetes.io.invalid',
    ),
  ],
  answers: [
    'works',
    commands(
      'kubectl auth can-i delete nodes --as guest',
      'kubectl get nodes | grep other',
      'diff /etc/hosts /etc/passwd',
    ),
  ],
  edited: ['look-at-it', commands('vim own.yaml', 'kubectl apply -f own.yaml')],
  corrected: ['look-at-it', commands('echo a >c.yaml', 'nano c.yaml', 'kubectl create -f c.yaml')],
  intended: [
    'works',
    `${commands('kubectl get pod gone')}It prints \`Error from server (NotFound): pods "gone" not found\`.`,
  ],
  saved: ['works', `Save this as \`web.yaml\`:\n\n\`\`\`yaml\n${pod('web', '}]')}\n\`\`\`\n`],
  ignored: ['works-with-differences', commands('cat /etc/hosts | tac -b >/dev/null 2>&1')],
  'stand-in': ['works-with-differences', commands('kubectl create deploy a --image ann/app:1')],
  dashboard: ['works-with-differences', commands('minikube dashboard')],
  download: ['look-at-it', commands('curl -O https://kubernetes.io/a.yaml')],
  installer: ['works-with-differences', commands('brew install helm')],
  tolerated: ['works-with-differences', commands('podman ps || true')],
  refused: [
    'cannot-be-finished',
    commands('kompose convert -o made.yaml', 'kubectl apply -f made.yaml', 'cat other.txt'),
  ],
  piped: ['look-at-it', commands('python3 a.py 2>/dev/null | cat')],
  placeholder: ['look-at-it', commands('helm install <name> . --post-renderer ./a')],
  volume: [
    'look-at-it',
    commands(
      `kubectl apply -f - <<EOF\n${pod('nfs', ', volumeMounts: [{name: a, mountPath: /a}]}]')}\n  volumes: [{name: a, iscsi: {targetPortal: "10.0.0.9:3260", iqn: "iqn.2001-04.a.b:c", lun: 0}}]\nEOF`,
    ),
  ],
  unrelated: [
    'look-at-it',
    commands(
      'ssh ubuntu true',
      'kubectl drain ubuntu',
      'kubectl expose deploy gone',
      'kubectl get pod gone',
    ),
  ],
  'closed-port': [
    'look-at-it',
    commands(
      'kubectl run b --image ann/app:1',
      "minikube ssh curl $(kubectl get pod b -o jsonpath='{.status.podIP}'):9876",
    ),
  ],
  mistake: ['look-at-it', commands('kubectl get pod absent | grep Running')],
  'after-download': [
    'look-at-it',
    commands('curl -o b.yaml https://kubernetes.io/b', 'kubectl apply -f b.yaml'),
  ],
}

describe('the check', () => {
  let report: WorkshopReport
  const on = (page: string) => report.commands.filter(({ file }) => file === `${page}.md`)

  beforeAll(async () => {
    const texts = Object.entries(pages).map(([name, [, text]]) => [`${name}.md`, text] as const)
    const files = new Map(texts.map(([name, text]) => [name, new TextEncoder().encode(text)]))
    const workshop = readCourse({ name: 'course', files, warnings: [] })
    report = await checkWorkshop(workshop, {
      startCluster(spec, download) {
        const engine = new Engine({ spec, speed: 0, download, onFailure: expect.unreachable })
        return { lab: engine, transport: engine.transport, close: () => engine.close() }
      },
      download: async () => ({ reason: 'denied', message: 'Downloads are off.' }),
      onProgress() {},
    })
  })

  it.each(Object.entries(pages))('concludes the page %s', (name, [conclusion]) => {
    expect(report.pages.find(({ file }) => file === `${name}.md`)?.conclusion).toBe(conclusion)
  })

  it('names a cause only if that step would have made what is missing', () => {
    expect(on('refused').map(({ mayFollowFrom, lacks }) => [mayFollowFrom, lacks])).toEqual([
      [undefined, undefined],
      ['refused.md:2', 'made.yaml'],
      [undefined, undefined],
    ])
    expect(on('unrelated').filter(({ mayFollowFrom }) => mayFollowFrom)).toEqual([])
    expect(on('edited')[1]).toMatchObject({ verdict: 'needs-input', mayFollowFrom: 'edited.md:2' })
  })

  it.each([
    ['hidden-by-pipe', ['failed']],
    ['repeated-path', ['failed']],
    ['unfilled', ['needs-input', 'failed']],
    ['background', ['not-simulated', 'ok']],
    ['editor-directory', ['needs-input', 'not-tried']],
    ['variable', ['needs-input']],
    ['nameless', ['needs-input']],
    ['refused-curl', ['ok', 'failed']],
  ])('gives the commands of %s the verdicts %s', (page, verdicts) => {
    expect(on(page).map(({ verdict }) => verdict)).toEqual(verdicts)
  })

  it.each([
    [
      'zz-stuck',
      "zz-stuck.md: At its end, the cluster has a problem: typo isn't ready. The registry",
    ],
    ['refused', 'refused.md:3: The command lacks made.yaml, which refused.md:2 would have made.'],
    ['nameless', 'lacks netshoot, which nameless.md:2 would have made.'],
    ['prefixed', "wasn't read as a command."],
    ['harmless-refusal', 'harmless-refusal.md:2: The command needs python3'],
  ])('says where to look first on %s', (page, reason) => {
    expect(report.pages.find(({ file }) => file === `${page}.md`)?.reason).toContain(reason)
  })

  it("doesn't say ok for an ignored option whose notice was hidden", () => {
    const gaps = [{ handling: 'ignored', kind: 'option', name: '-b' }]
    expect(on('ignored')).toMatchObject([{ verdict: 'not-simulated', gaps }])
  })

  it('gives a stand-in to the command that created its Deployment', () => {
    expect(on('stand-in')).toMatchObject([{ verdict: 'ok', gaps: [{ name: 'ann/app:1' }] }])
    expect(on('closed-port')[1]?.gaps).toMatchObject([{ name: 'port 9876' }])
    expect(report.standIns).toEqual(['ann/app:1', 'ann/tools:1'])
  })

  it('begins with the conclusions, and lists what it saved and what it left unplayed', () => {
    const text = formatReport(report)
    expect(text.split('\n')[1]).toMatch(/^ {2}Look at it +after-download\.md$/)
    expect(text).toContain('saved.md:4: The check saved this block as web.yaml.')
    expect(text).toContain('== prose.md: Works\nIt has no commands to play.')
  })
})
