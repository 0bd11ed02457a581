// Compares the close-up, the stories and the captions of a user's controller with what it did.
import { expect, it } from 'vitest'
import { controllerImage } from '#engine/lab/inspections/scripts'
import { renderPage } from '../../../../testing/page/page'
import { openCloseUp } from '../../../session/view/direction-state'

const source = `export const watches = { for: "websites", owns: ["deployments"] }
export async function reconcile({ name }, k8s) {
  const owner = await k8s.get("websites", name)
  const { mode } = owner.metadata.labels ?? {}
  if (mode === "throw") throw new Error("broken")
  if (mode === "bind") return k8s.bind(await k8s.get("pods", "own"), "worker-1")
  if (mode === "refused") await k8s.delete("namespaces", "default")
  const labels = { site: name }
  const template = { metadata: { labels }, spec: { containers: [{ name, image: "nginx" }] } }
  const spec = { replicas: 1, selector: { matchLabels: labels }, template }
  await k8s.apply({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name }, spec }, { owner })
  if (mode === "hot") await k8s.patch("websites", name, { metadata: { labels: { at: "t" + Date.now() } } })
  return { requeueAfter: "1m" }
}`
const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
  metadata: {name: websites.example.com},
  spec: {group: example.com, scope: Namespaced, names: {plural: websites, kind: Website},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`
const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: operator},
  spec: {replicas: 2, selector: {matchLabels: {app: operator}}, template: {
    metadata: {labels: {app: operator}},
    spec: {volumes: [{name: code, configMap: {name: code}}], containers: [{name: controller,
      image: ${controllerImage}, args: [/code/site.js, --leader-elect],
      volumeMounts: [{name: code, mountPath: /code}]}]}}}}`

it('shows a script as it starts, fails over, throws, loops and stops', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  const { lab } = page.session.engine
  const run = async (line: string, duration = '2s') => {
    await page.command({ type: 'typeLine', session: 'test', line })
    await page.advance(duration)
  }
  const apply = (yaml: string) => run(`echo '${yaml}' | kubectl apply -f -`)
  const shows = (text: RegExp) => page.shows(() => expect(page.text('close-up')).toMatch(text))
  const follow = async (kind: string, name: string) => {
    const anchor = { type: 'object', object: { kind, namespace: 'default', name } } as const
    const { rows } = (await lab.story({ question: 'follow', anchor }))!
    return { rows, text: rows.map(({ actor, text }) => `${actor} ${text}`).join('\n') }
  }
  await apply(definition)
  await apply('{apiVersion: example.com/v1, kind: Website, metadata: {name: blog}}')
  await run(`kubectl create cm code --from-literal=site.js='${source}'`)
  await run(
    'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default',
  )
  await apply(deployment)
  await page.advance('15s')
  openCloseUp(page.owner, {
    kind: 'controller',
    objects: { type: 'objects', resource: 'website', name: 'blog' },
  })
  await shows(/blog again in [45]\d.s.*apply Deployment blog/)
  await shows(/Standby/)
  const created = /site\.js reconciled Website blog and created Deployment blog.*pod blog….*ready/is
  const { rows, text } = await follow('Website', 'blog')
  expect(text).toMatch(created)
  expect((await follow('Deployment', 'operator')).text).toMatch(created)

  const { from } = rows.find(({ actor }) => actor === 'site.js')!
  const leader = from.type === 'object' ? from.object.name : ''
  await run(`kubectl delete pod ${leader}`, '25s')
  expect((await follow('Pod', leader)).text).toMatch(/site\.js in pod .* acquired Lease site/)

  await run('kubectl label website blog mode=throw')
  await shows(/blog retry in .*line 5: Error: broken/)
  expect((await follow('Website', 'blog')).text).toContain('failed repeatedly to reconcile')

  await run(`kubectl run own --image=nginx --overrides='{"spec": {"schedulerName": "site"}}'`)
  await run('kubectl label website blog mode=bind --overwrite')
  expect((await follow('Website', 'blog')).text).toMatch(/site\.js .* chose worker-1 for pod own/)
  await run('kubectl label website blog mode=refused --overwrite')
  expect((await follow('Website', 'blog')).text).toMatch(/site\.js .* tried to delete Namespace/)

  await run('kubectl label website blog mode=hot --overwrite', '10s')
  expect((await follow('Website', 'blog')).rows.length).toBeLessThan(8)
  await run('kubectl scale deploy operator --replicas=0', '5s')
  await shows(/Not running/)
  const captions = (await lab.moment())!.captions.filter(({ text }) => text.includes('site.js'))
  expect(captions.map(({ reason }) => reason)).toEqual([
    'Controller',
    'Created',
    'Controller',
    'Failed',
    'Controller',
    'Controller',
    'Many writes',
  ])
})
