import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { withField } from '#engine/std/plain-object'
import { AppIndex } from '../app-index'
import { planOf } from '../draft'
import { disk } from './disk'

/** Returns the spec of a pod with one container, after it got a disk. */
function withDisk(container: object, rest: object = {}) {
  const metadata = { name: 'db', namespace: 'default' }
  const spec = { containers: [{ name: 'db', ...container }], ...rest }
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec, status: {} } as Pod
  const app = { otherFiles: [], live: [], defaultNamespace: 'default', hasRemedies: true }
  const appIndex = new AppIndex({ ...app, file: [pod] })
  const entry = disk(appIndex, appIndex.workloads[0]!)
  expect(entry.disabled).toBe(false)
  const { fields } = planOf(entry.draft(), 1)
  return fields.reduce((all, { path, value }) => withField(all, path, value) as Pod, pod).spec
}

const data = '/var/lib/postgresql/data'
const pgdata = (value: string) => [{ name: 'PGDATA', value }]

it.each([
  ['postgres:17', undefined, data, pgdata(`${data}/pgdata`)],
  ['postgres:17', pgdata(`${data}/own`), data, pgdata(`${data}/own`)],
  ['postgres:17', pgdata('/db'), '/db', pgdata('/db/pgdata')],
  ['postgres:18', undefined, '/var/lib/postgresql', undefined],
  ['bitnami/postgresql', undefined, '/bitnami/postgresql', undefined],
])('lets %s with %j create its own folder on the disk', (image, env, mountPath, newEnv) => {
  const [container] = withDisk({ image, env }).containers
  expect(container?.volumeMounts).toEqual([{ name: 'data', mountPath }])
  expect(container?.env).toEqual(newEnv)
})

it.each([
  ['elasticsearch:8.19.0', 1000],
  ['mcr.microsoft.com/mssql/server:2022-latest', 10_001],
  ['nginxinc/nginx-unprivileged', 101],
  ['bitnami/redis', 1001],
  ['mysql:8.4', undefined],
])('gives %s the fsGroup %s', (image, fsGroup) => {
  expect(withDisk({ image }).securityContext?.fsGroup).toBe(fsGroup)
})

it.each([
  ['mysql:8.4', '/var/lib/mysql/'],
  ['postgres:17', data],
  ['wordpress', '/var/www/html'],
  ['acme/shop', '/uploads'],
])("gives the disk to %s's mount at %s, which has no volume", (image, mountPath) => {
  const volumes = [{ name: 'cache', emptyDir: {} }]
  const spec = withDisk({ image, volumeMounts: [{ name: 'files', mountPath }] }, { volumes })
  expect(spec.containers[0]?.volumeMounts).toMatchObject([{ name: 'files', mountPath }])
  const claim = { name: 'files', persistentVolumeClaim: { claimName: 'db-data' } }
  expect(spec.volumes).toEqual([...volumes, claim])
})
