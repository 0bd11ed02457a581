import { describe, expect, it } from 'vitest'
import { findImage } from '../../userland/images/catalogue'
import type { ContainerConfig } from './cri'
import { profileStartup } from './startup-profiler'
import { userland } from './userland'

const server: ContainerConfig = {
  name: 'server',
  image: 'nginx:1.27',
  attempt: 0,
  env: {},
  ports: [],
  annotations: {},
}

function profileOf(repository: string, tag: string, more: Partial<ContainerConfig> = {}) {
  const found = findImage(`docker.io/library/${repository}`, tag)
  if (!found.ok) throw new Error(`No image ${repository}:${tag}`)
  return profileStartup(
    found.image,
    { ...server, image: `${repository}:${tag}`, ...more },
    () => userland,
  )
}

describe('a startup profile', () => {
  it('records which ports a server opens, and when', () => {
    const start = profileOf('nginx', '1.27')
    expect(start?.ports.map(({ port }) => port)).toEqual([80])
    expect(start?.after).toBeGreaterThan(0)
  })

  it('is recomputed when a file that the server read changes', () => {
    const text = (port: number) => `server { listen ${port}; }`
    const configured = (port: number) => {
      const configVolume = { files: { 'default.conf': text(port) } }
      return profileOf('nginx', '1.27', {
        mounts: [{ path: '/etc/nginx/conf.d', readOnly: true, configVolume }],
      })
    }
    for (const port of [81, 82, 81]) expect(configured(port)?.ports[0]?.port).toBe(port)
  })

  it('is undefined for a container that exits, overrides its command or mounts a hostPath', () => {
    expect(profileOf('busybox', '1.36')).toBeUndefined()
    expect(profileOf('nginx', '1.27', { isTask: true })).toBeUndefined()
    expect(profileOf('nginx', '1.27', { command: ['nginx', '-g', 'daemon off;'] })).toBeUndefined()
    const mounts = [{ path: '/data', readOnly: false, hostPath: '/srv' }]
    expect(profileOf('nginx', '1.27', { mounts })).toBeUndefined()
  })
})
