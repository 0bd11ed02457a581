import { expect, it } from 'vitest'
import type { Container } from '#engine/api/generated/core-v1'
import { dataDirectoryOf, isDataStore } from '#engine/lab/calls/data-directory'
import { findImage } from '#engine/userland/images/catalogue'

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
  ['postgis/postgis:18-3.6', '/var/lib/postgresql', {}, 'kept'],
  ['timescale/timescaledb:2.19.0-pg16', '/var/lib/postgresql', {}, 'lost'],
  ['postgres@sha256:19ab', '/var/lib/postgresql/data', {}, 'kept'],
  ['postgres@sha256:16ab', '/var/lib/postgresql', {}, 'unknown'],
  ['acme/mysql:1', '/db', {}, 'unknown'],
  ['minio/minio', '/s3', { args: ['server', '--console-address', ':9001', '/s3'] }, 'kept'],
  ['postgres:16', undefined, { command: ['sleep', '1d'] }, 'unknown'],
  ['acme/api', undefined, { env: [{ name: 'MYSQL_PASSWORD', value: 'x' }] }, 'unknown'],
  ['acme/postgres-exporter', undefined, {}, 'unknown'],
])('%s with a claim at %s and %j: the data is %s', (image, mountPath, more, expected) => {
  const directory = dataDirectoryOf(podOf(image, mountPath, more))
  expect(directory ? (directory.volume ? 'kept' : 'lost') : 'unknown').toBe(expected)
})

it('takes brokers and unknown images on a database port for data stores', () => {
  expect(isDataStore(podOf('rabbitmq:3-management'), [])).toBe(true)
  expect(isDataStore(podOf('acme/store'), [3306])).toBe(true)
  expect(isDataStore(podOf('acme/store'), [8080])).toBe(false)
  expect(isDataStore(podOf('acme/kafka-dashboard'), [8080])).toBe(false)
})

it.each(['postgres:16', 'postgres:latest', 'mysql:8', 'mariadb:11', 'mongo:7', 'redis:7'])(
  'agrees with the simulated %s on its VOLUME',
  (image) => {
    const [name, tag = ''] = image.split(':')
    const found = findImage(`docker.io/library/${name}`, tag)
    expect(found.ok && found.image.volumes).toContain(dataDirectoryOf(podOf(image))?.path)
  },
)
