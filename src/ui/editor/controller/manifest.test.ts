import { expect, it } from 'vitest'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { ConfigMap } from '#engine/api/generated/core-v1'
import type { ClusterRole } from '#engine/api/generated/rbac-v1'
import { NODES, PODS } from '#engine/api/resources'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { LAST_APPLIED } from '../../kinds/objects/last-applied'
import { controllerManifest, type ManifestInput } from './manifest'
import { controllerNames } from './names'

const details = { singular: '', shortNames: [], categories: [], verbs: [], subresources: [] }
const served = [PODS, NODES].map((ref) => ({ ...ref, ...details, isPreferred: true }))
const names = controllerNames('My_Site.js')
const LIST = "k8s.list('pods')\n"

const write = (script: string, rest: Partial<ManifestInput> = {}): string =>
  controllerManifest({ names, served, script, ...rest })!
const objectIn = <T>(text: string, kind: string) =>
  parseManifest(text).documents.find(({ value }) => value.kind === kind)!.value as T
const rulesIn = (text: string) =>
  objectIn<ClusterRole>(text, 'ClusterRole').rules?.map((rule) => `${rule.resources} ${rule.verbs}`)
const deploymentIn = (text: string) => objectIn<Deployment>(text, 'Deployment')
const scaled = (text: string, count: number) => text.replace('replicas: 1', `replicas: ${count}`)
const first = write(LIST)

it.each([LIST, '', 'yes', '  a\r\n\tb\r\n', '\n---\n{{ a }} # ‘b’ "c\\\'"\n\n'])(
  'stores the script %j',
  (script) => {
    const text = write(script, { previous: first })
    expect(objectIn<ConfigMap>(text, 'ConfigMap').data).toEqual({ 'my-site.js': script })
    expect(write(script, { previous: text })).toBe(text)
  },
)

it("changes the rules with the script, and keeps the user's edits", () => {
  const previous = write(`${LIST}k8s.list('nodes')`)
    .replace('[list, watch]', '[list, get] # mine')
    .replace('.js]', '.js, --leader-elect]')
  const text = write(`${LIST}k8s.delete('pods', 'a')`, { previous })
  expect(rulesIn(text)).toEqual(['pods list,get,delete', 'leases get,create,update'])
  expect(text).toContain('# mine')
})

it('keeps the live replicas, unless the tab has newer ones', () => {
  const annotations = { [LAST_APPLIED]: JSON.stringify(deploymentIn(first)) }
  const liveDeployment = { ...deploymentIn(scaled(first, 2)), metadata: { name: '', annotations } }
  expect(write(LIST, { previous: first, liveDeployment })).toBe(scaled(first, 2))
  expect(write(LIST, { previous: scaled(first, 3), liveDeployment })).toBe(scaled(first, 3))
})

it.each([undefined, scaled(first, 3)])("adopts a lesson's objects (%#)", (previous) => {
  const lesson = scaled(write("k8s.list('nodes')"), 2)
    .replace('checksum', 'a')
    .replace('.js]', '.js, -b]')
  const liveRole = objectIn<ClusterRole>(lesson, 'ClusterRole')
  const text = write(LIST, { previous, liveRole, liveDeployment: deploymentIn(lesson) })
  expect(text).toMatch(/replicas: 2.*-b\]/s)
  expect(rulesIn(text)?.sort()).toEqual(['nodes list,watch', 'pods list,watch'])
})

it("doesn't overwrite an unrelated manifest", () => {
  expect(write(LIST, { previous: 'kind: Pod' })).toBeUndefined()
})
