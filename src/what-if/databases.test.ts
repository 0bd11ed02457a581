import { expect, it } from 'vitest'
import type { Container } from '../api/generated/core-v1'
import { dataDirectoryOf, isDataStore } from './databases'

const podOf = (image: string, mountPath?: string, more: Partial<Container> = {}) => ({
  containers: [
    { name: 'db', image, volumeMounts: mountPath ? [{ name: 'v', mountPath }] : [], ...more },
  ],
  volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'v' } }],
})

it.each<[string, string | undefined, Partial<Container>, 'kept' | 'lost' | 'unknown']>([
  ['postgres:16', '/var/lib/postgresql/data/', {}, 'kept'],
  ['postgres:16', '/var/lib/postgresql', {}, 'lost'],
  ['postgres:18', '/var/lib/postgresql', {}, 'kept'],
  ['postgres:16', '/pg', { env: [{ name: 'PGDATA', value: '/pg/data' }] }, 'kept'],
  ['postgres:16', '/pg', {}, 'lost'],
  ['postgres:16', '/pg', { envFrom: [{ configMapRef: { name: 'db' } }] }, 'unknown'],
  ['registry.example.com:5000/mirror/mysql:8', undefined, {}, 'lost'],
  ['mongo', '/mongo', { args: ['--dbpath', '/mongo'] }, 'kept'],
  ['bitnami/postgresql:16', '/bitnami/postgresql', {}, 'kept'],
  ['acme/postgres-exporter', undefined, {}, 'unknown'],
])('%s with a claim at %s and %j: the data is %s', (image, mountPath, more, expected) => {
  const directory = dataDirectoryOf(podOf(image, mountPath, more))
  expect(directory ? (directory.volume ? 'kept' : 'lost') : 'unknown').toBe(expected)
})

it('takes brokers and unknown images on a database port for data stores', () => {
  expect(isDataStore(podOf('rabbitmq:3-management'), [])).toBe(true)
  expect(isDataStore(podOf('acme/store'), [3306])).toBe(true)
  expect(isDataStore(podOf('acme/store'), [8080])).toBe(false)
})
