import { describe, expect, it } from 'vitest'
import { directionOf } from '../play/direction'
import { parseLesson } from './parse-lesson'
import { revisionOf } from './revision'
import { withoutSolutions } from './without-solutions'

const action = "### Do\n- Done `ran('ls').code == 0`\n"
const fileWith = (sections: string) => `# Title\n### Start: single\n## Step\n${sections}`

function lessonOf(text: string) {
  const parsed = parseLesson(text)
  return parsed.ok ? parsed.lesson : expect.fail(JSON.stringify(parsed.problems))
}
const stepWith = (sections: string) => lessonOf(fileWith(sections)).steps[0]!
const showOf = (list: string) => stepWith(`### Show\n${list}\n${action}`).show

const objects = (resource: string, fields = {}) => ({ type: 'objects', resource, ...fields })
const component = (id: string, machine?: string) => ({ type: 'component', component: id, machine })
const web = { name: 'web' }

describe('Show', () => {
  it.each([
    ['API server, apiserver, `kube-apiserver`', Array(3).fill(component('kube-apiserver'))],
    ['controller and the Controller-Manager', Array(2).fill(component('kube-controller-manager'))],
    [
      'node01/kubelet, etcd on controlplane',
      [component('kubelet', 'node01'), component('etcd', 'controlplane')],
    ],
    ['worker-1/kubelet, kubelet on worker-1', Array(2).fill(component('kubelet', 'worker-1'))],
    ['Worker-1, node/worker-1, no worker-1', Array(3).fill({ type: 'machines', id: 'worker-1' })],
    ['control plane, Visitors.', [{ type: 'machines', role: 'master' }, { type: 'visitors' }]],
    ['Deployment web,svc/web', [objects('deployment', web), objects('svc', web)]],
    ['pod/db-0, pod db-0', Array(2).fill(objects('pod', { name: 'db-0' }))],
    ['widgets.example.com -n shop', [objects('widgets.example.com', { namespace: 'shop' })]],
    ['po -l a=B, c!=d,e -A', [objects('po', { selector: 'a=B,c!=d,e', namespace: '*' })]],
    ["po -l 'a in (b, c)',etcd", [objects('po', { selector: 'a in (b,c)' }), component('etcd')]],
    ['everything', []],
  ])('parses focus: %s', (value, focus) => {
    expect(showOf(`- focus: ${value}`)?.focus).toEqual(focus)
  })

  it.each([
    ['API server', { kind: 'api-server' }],
    ['master-2/api-server', { kind: 'api-server', machine: 'master-2' }],
    ['controller manager', { kind: 'controller' }],
    ['deploy web', { kind: 'controller', objects: objects('deploy', web) }],
    ['scheduler for pod/web', { kind: 'scheduler', objects: objects('pod', web) }],
    ['pods -l a=b,c=d', { kind: 'pod', objects: objects('pods', { selector: 'a=b,c=d' }) }],
    ['Service/web', { kind: 'service', objects: objects('service', web) }],
  ])('parses open: %s', (value, open) => {
    expect(showOf(`- open: ${value}`)?.open).toEqual(open)
  })

  it.each([
    '* **View:** App\r\n* `focus`: `etcd`, `pods` <!-- a note -->\r\n* Speed: 10x',
    'view: app\nfocus: etcd\nfocus: pods\nspeed: 10',
    '- view: app\n- focus:\n  - etcd\n  - pods\n- speed: 10',
    '```yaml\nview: "app"\nfocus: [etcd, pods]\nspeed: 10\n```',
  ])('accepts the list %j', (list) => {
    const focus = [{ component: 'etcd' }, { resource: 'pods' }]
    expect(showOf(list)).toMatchObject({ view: 'app', focus, speed: 10 })
  })

  it.each([
    ['focs: etcd', 'begin the line with "focus:"'],
    ['etcd', 'begin the line with "view:", "focus:" or "open:"'],
    ['view: traffic', 'write "view: machines" or "view: app"'],
    ['open: kubelet', 'open one of etcd'],
    ['open: etcd, scheduler', 'open one close-up, or two of the same kind'],
    ['open: ingress/site', 'open one of etcd'],
    ['open: configmap/site', 'begin the file with "<!-- kubarium-lesson: 3 -->"'],
    ['line: web.yaml replicas', 'begin the file with'],
    ['line: replicas', 'write a file and a text'],
    ['open: scheduler deploy/web', 'name a pod'],
    ['focus: pods -x', 'unknown flag: -x'],
    ['speed: 0', 'write a speed from 0.01 to 100'],
  ])('rejects %s', (item, advice) => {
    const message = expect.stringContaining(`Can't show "${item}": ${advice}`)
    expect(parseLesson(fileWith(`### Show\n- focus: etcd\n- ${item}\n`))).toEqual({
      ok: false,
      problems: [{ line: 6, message }],
    })
  })

  it('keeps the revision, and survives the removal of solutions with its marker', () => {
    const text = `<!-- kubarium-lesson: 2 -->\n${fileWith(`${action}### show:\n- open: etcd\n`)}`
    expect(revisionOf(lessonOf(text))).toBe(revisionOf(lessonOf(fileWith(action))))
    expect(withoutSolutions(text)).toBe(text)
  })

  it('needs no goal in a step that only shows', () => {
    expect(stepWith('One sentence.\n### Show\n- open: etcd').goals).toEqual([])
    expect(parseLesson(fileWith('### Show\n- open: etcd\n### Do\nLook.')).ok).toBe(false)
  })
})

describe('line', () => {
  const file = (text: string) => `\`\`\`yaml web.yaml\n${text}\n\`\`\`\n`
  const withMarker = (sections: string) => `<!-- kubarium-lesson: 3 -->\n${fileWith(sections)}`
  const sections = `${action}${file('port: 80')}### Solution\n${file('targetPort: 80')}`

  it("takes the file of Do, and in Why that of the solution, which replaces Show's picture", () => {
    const show = '### Show\n- line: web.yaml ort\n- open: etcd\n'
    const [step] = lessonOf(withMarker(`${show}${sections}### Why\n- line: web.yaml ort\n`)).steps
    expect(step?.show?.lines?.[0]?.fileText).toMatch(/^port/)
    expect(step?.whyShow?.lines?.[0]?.fileText).toMatch(/^targetPort/)
    expect(step?.whyShow).not.toHaveProperty('open')
  })

  it('stays valid without the solution that has the line', () => {
    const text = withMarker(`${sections}### Why\n- line: web.yaml targetPort\n`)
    expect(parseLesson(withoutSolutions(text)).ok).toBe(true)
  })

  it.each([
    ['web.yaml targetPort', 'web.yaml has no line with "targetPort"'],
    ['app.yaml port', 'neither this step nor an earlier one has a file app.yaml'],
  ])('rejects %s', (value, reason) => {
    expect(parseLesson(withMarker(`### Show\n- line: ${value}\n${sections}`))).toEqual({
      ok: false,
      problems: [{ line: 6, message: `Can't show the line: ${reason}.` }],
    })
  })

  it("stays text in an earlier format's Why", () => {
    const step = stepWith(`### Show\n- open: etcd\n${action}### Why\n- Line: one idea each\n`)
    expect([step.whyShow, step.why.length]).toEqual([undefined, 1])
  })
})

describe("Why's list", () => {
  const show = '### Show\n- view: app\n- focus: pods\n- open: etcd\n'
  const step = stepWith(`${action}### Why\n- open: none\n- A point\n\nText.\n${show}`)

  it('overrides Show key by key, and leaves the other items as text', () => {
    expect(step.whyShow).toEqual({ view: 'app', focus: [objects('pods')], names: [] })
    expect(step.why).toMatchObject([{ type: 'list', items: { length: 1 } }, { type: 'paragraph' }])
  })

  it('applies only with Why, and a challenge keeps only the view until a hint', () => {
    const at = (showsWhy: boolean, isDiagnosing: boolean) =>
      directionOf(step, { showsWhy, isDiagnosing })
    expect([at(false, false), at(true, false)]).toEqual([step.show, step.whyShow])
    expect(at(false, true)).toEqual({ view: 'app', focus: [] })
  })

  it('works without a Show section', () => {
    expect(stepWith(`${action}### Why\n- open: etcd`).whyShow?.open).toEqual({ kind: 'etcd' })
  })

  it.each(['etcd: the store', 'Open: the port accepts connections', 'Focus: one idea'])(
    'is text in format 1 if it begins with "%s"',
    (item) => {
      const { why, whyShow } = stepWith(`${action}### Why\n- ${item}`)
      expect([why.length, whyShow]).toEqual([1, undefined])
    },
  )
})
